package io.annealdb.cli.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.annealdb.data.node.DataNodeConfig;
import io.annealdb.data.node.DataNodeKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What lies in deploy is taken by the nodes as it is. */
class SampleConfigurationsTest {
    private static final Path DEPLOY = Path.of("..", "deploy");
    private static final Pattern SET = Pattern.compile("- --set\\s+- ([^=\\s]+)=(\\S+)");

    @Test
    void everyMetaNodesFileIsOne() throws IOException {
        assertThat(files("meta"))
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThatCode(() ->
                                        onItsHost(ConfigFile.read(file, MetaSettings.KEYS))
                                                .as(MetaSettings::of))
                                .doesNotThrowAnyException());
    }

    /** A file without a name is read where the host is called like one of the peers. */
    private static ConfigFile onItsHost(ConfigFile file) {
        String peers = file.texts().getOrDefault("meta.peers", "");
        return peers.isEmpty() || file.texts().containsKey("meta.name")
                ? file
                : file.with(Map.of("meta.name", peers.substring(0, peers.indexOf('@'))));
    }

    @Test
    void everyDataNodesFileIsOne() throws IOException {
        assertThat(files("data"))
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThatCode(() ->
                                        ConfigFile.read(file, DataNodeKeys.ALL)
                                                .as(DataNodeConfig::of))
                                .doesNotThrowAnyException());
    }

    /** What stands after --set in manifests, such as {@code node.name=$(POD_NAME)}. */
    @Test
    void whatManifestsSetOfDataNodesIsThere() throws IOException {
        Map<String, String> set = new HashMap<>();
        for (Path manifest : files("", ".yaml")) {
            Matcher found = SET.matcher(Files.readString(manifest));
            while (found.find()) {
                set.put(found.group(1), found.group(2).replaceAll("\\$\\(\\w+\\)", "x"));
            }
        }
        assertThat(set).isNotEmpty();
        assertThatCode(() -> DataNodeConfig.of(set)).doesNotThrowAnyException();
    }

    private static List<Path> files(String prefix) throws IOException {
        return files(prefix, ".toml");
    }

    private static List<Path> files(String prefix, String suffix) throws IOException {
        try (Stream<Path> files = Files.walk(DEPLOY)) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .filter(file -> file.toString().endsWith(suffix))
                    .toList();
        }
    }
}
