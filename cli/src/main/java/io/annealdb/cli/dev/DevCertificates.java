package io.annealdb.cli.dev;

import io.annealdb.wire.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Has the nodes of a dev cluster talk over TLS alone, each with a certificate of its own. */
public final class DevCertificates {
    private DevCertificates() {}

    /** Whether the cluster was made so: then it stays so. */
    public static boolean areIn(DevFolder folder) {
        return Files.exists(folder.certificates());
    }

    /** Signs for all nodes, and configures each with its certificate. */
    public static DevPlan secured(DevPlan plan, DevFolder folder) throws IOException {
        Path dir = folder.certificates().toAbsolutePath();
        sign(dir, plan.all().stream().map(DevNode::name).toList());
        return new DevPlan(
                plan.metas().stream().map(node -> secured(node, dir)).toList(),
                plan.datas().stream().map(node -> secured(node, dir)).toList());
    }

    /** Runs {@code anneal certs}: the JVM of nodes does not have the library that signs. */
    private static void sign(Path dir, List<String> nodes) throws IOException {
        List<String> line = new ArrayList<>(ChildJava.withAllJars());
        line.addAll(List.of("certs", dir.toString()));
        line.addAll(nodes);
        ChildJava.run(line, "signing the certificates in " + dir);
    }

    private static DevNode secured(DevNode node, Path dir) {
        return node.with(
                Map.of(
                        "tls.mode", "only",
                        "tls.certificate", dir.resolve(node.name() + ".pem").toString(),
                        "tls.key", dir.resolve(node.name() + ".key").toString(),
                        "tls.authority", dir.resolve("authority.pem").toString(),
                        "tls.revoked", dir.resolve(TlsSettings.REVOKED).toString()));
    }
}
