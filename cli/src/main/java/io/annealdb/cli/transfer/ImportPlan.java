package io.annealdb.cli.transfer;

import io.annealdb.cli.connect.HttpNodes;
import io.annealdb.cli.connect.InfluxHttp;
import io.annealdb.cli.connect.MetaNodes;
import io.annealdb.cli.terminal.Terminal;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What an import is to do, and through whom.
 *
 * @param database only this one; of lines that name none, theirs
 * @param policy likewise
 * @param replication of new policies; 0: that of the cluster
 * @param bytesPerSecond of lines; 0: as fast as they are taken
 * @param withPoints else databases and policies alone are made
 * @param state the file that remembers how far it has come
 */
public record ImportPlan(
        Terminal terminal,
        MetaNodes meta,
        InfluxHttp http,
        HttpNodes nodes,
        Optional<String> database,
        Optional<String> policy,
        int replication,
        int connections,
        long bytesPerSecond,
        boolean dryRun,
        boolean withPoints,
        Path state) {
    private static final String INTERNAL = "_internal";

    /** What InfluxDB notes of itself comes along only if it is named. */
    boolean wants(String name) {
        return database.map(name::equals).orElse(!name.equals(INTERNAL));
    }

    boolean wantsPolicy(String name) {
        return policy.map(name::equals).orElse(true);
    }
}
