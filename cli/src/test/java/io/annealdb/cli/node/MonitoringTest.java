package io.annealdb.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annealdb.cli.context.CommandContext;
import io.annealdb.cli.dev.DevFolder;
import io.annealdb.cli.dev.DevNode;
import io.annealdb.cli.dev.DevPlan;
import io.annealdb.cli.dev.NodesInProcess;
import io.annealdb.cli.terminal.Terminals;
import io.annealdb.wire.FreePorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is written of metrics and alerts, against a meta node and a data node that run. */
class MonitoringTest {
    private static final Path PAGE = Path.of("..", "docs", "monitoring.md");
    private static final Path RULES = Path.of("..", "deploy", "alerts", "annealdb.yaml");

    private static final Path DASHBOARDS = Path.of("..", "deploy", "dashboards");
    private static final Path COMMANDS = Path.of("..", "docs", "commands.md");

    /** What an operator can type. */
    private static final Pattern COMMAND =
            Pattern.compile("\\b(anneal [a-z]+|systemctl [a-z]+|journalctl -|timedatectl)");

    /** The metrics of which the page says that it names them all. */
    private static final Pattern REPAIR =
            Pattern.compile(
                    "(repair|reunion|debts|hints|hh|closed|clock|shards|disk|gossip|scrub"
                            + "|antientropy)_.*");

    @TempDir private static Path dir;
    private static NodesInProcess nodes;
    private static Set<String> ofData;
    private static Set<String> ofMeta;
    private static String metaHttp;

    /** Names in full, as expressions have them. */
    private static final Set<String> samples = new TreeSet<>(Set.of("up"));

    @BeforeAll
    static void start() throws Exception {
        PrintStream nowhere = new PrintStream(new ByteArrayOutputStream());
        Random random = new Random();
        nodes =
                new NodesInProcess(
                        new NodeStarter(
                                new CommandContext(
                                        Terminals.plain(nowhere, nowhere),
                                        new ByteArrayInputStream(new byte[0]),
                                        Map.of(),
                                        InstantSource.system(),
                                        random)));
        DevFolder folder = new DevFolder(dir);
        folder.create();
        FreePorts free = new FreePorts(random, Set.of());
        DevPlan plan =
                DevPlan.of(
                        folder,
                        new DevPlan.Wishes(
                                OptionalInt.of(1),
                                OptionalInt.of(1),
                                1,
                                OptionalInt.of(free.next()),
                                OptionalInt.of(free.next()),
                                Map.of()),
                        random);
        for (DevNode node : plan.all()) {
            nodes.start(node);
        }
        metaHttp = plan.metas().get(0).settings().get("meta.http-bind-address");
        ofMeta = scraped(metaHttp);
        ofData = scraped(plan.datas().get(0).address());
    }

    @AfterAll
    static void stop() throws IOException {
        nodes.close();
    }

    /** Names as Prometheus has them, without the ending of counters. */
    private static Set<String> scraped(String address) throws Exception {
        HttpResponse<String> answer = get(address + "/metrics");
        assertThat(answer.statusCode()).isEqualTo(200);
        samples.addAll(found("(?m)^(\\w+)[{ ]", answer.body()));
        return answer.body()
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.split(" ")[2])
                .map(MonitoringTest::withoutTotal)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static HttpResponse<String> get(String url) throws Exception {
        return HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create("http://" + url)).build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    private static String withoutTotal(String name) {
        return name.endsWith("_total") ? name.substring(0, name.length() - 6) : name;
    }

    @Test
    void aMetaNodeSaysThatItLivesAndThatThereIsALeader() throws Exception {
        assertThat(get(metaHttp + "/ping").statusCode()).isEqualTo(204);
        HttpResponse<String> health = get(metaHttp + "/health");
        assertThat(health.statusCode()).isEqualTo(200);
        assertThat(health.body()).contains("\"status\":\"pass\"");
    }

    @Test
    void aClientThatStallsKeepsNobodyFromAMetaNode() throws Exception {
        URI address = URI.create("http://" + metaHttp);
        try (Socket stalled = new Socket(address.getHost(), address.getPort())) {
            stalled.getOutputStream().write("GET /pi".getBytes(StandardCharsets.US_ASCII));
            assertThat(get(metaHttp + "/ping").statusCode()).isEqualTo(204);
            stalled.getOutputStream()
                    .write("ng HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(stalled.getInputStream().readNBytes(12)).asString().endsWith("204");
        }
    }

    @Test
    void thePageNamesEveryMetricOfRepairAndNoneThatIsNotThere() throws IOException {
        assertThat(documented("data")).containsAll(ofRepair(ofData)).isSubsetOf(ofData);
        assertThat(documented("meta")).containsAll(ofRepair(ofMeta)).isSubsetOf(ofMeta);
    }

    private static Set<String> ofRepair(Set<String> all) {
        return all.stream()
                .filter(name -> REPAIR.matcher(name).matches())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Set<String> documented(String node) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String row : section("## Metrics").lines().toList()) {
            String[] columns = row.split("\\|");
            if (columns.length > 3 && List.of(columns[2].strip().split(", ")).contains(node)) {
                names.addAll(quoted(columns[1]));
            }
        }
        return names;
    }

    private static List<String> quoted(String text) {
        return found("`([^`]+)`", text).stream()
                .map(name -> name.replace("NODE", "unassigned").replaceAll("[.-]", "_"))
                .toList();
    }

    private static List<String> found(String pattern, String text) {
        List<String> all = new ArrayList<>();
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        while (matcher.find()) {
            all.add(matcher.group(1));
        }
        return all;
    }

    private static String section(String heading) throws IOException {
        String page = Files.readString(PAGE);
        int from = page.indexOf("\n" + heading + "\n");
        assertThat(from).as(heading).isPositive();
        return page.substring(from, page.indexOf("\n## ", from + 4));
    }

    @Test
    void everyAlertAsksForMetricsThatThereAre() throws IOException {
        assertAsksForSamples(found("\n {8}expr: ([^\n]+)", Files.readString(RULES)));
    }

    @Test
    void everyDashboardAsksForMetricsThatThereAre() throws IOException {
        ObjectMapper json = new ObjectMapper();
        try (DirectoryStream<Path> dashboards = Files.newDirectoryStream(DASHBOARDS)) {
            for (Path file : dashboards) {
                JsonNode dashboard = json.readTree(file.toFile());
                List<String> expressions = dashboard.findValuesAsText("expr");
                assertThat(dashboard.get("panels").size()).isBetween(1, expressions.size());
                assertAsksForSamples(expressions);
                assertAsksForSamples(
                        dashboard.findValuesAsText("definition").stream()
                                .flatMap(text -> found("label_values\\((.+),", text).stream())
                                .toList());
                assertThat(Files.readString(PAGE)).contains("`" + file.getFileName() + "`");
            }
        }
    }

    private static void assertAsksForSamples(List<String> expressions) {
        assertThat(expressions).isNotEmpty();
        for (String expression : expressions) {
            List<String> patterns = found("__name__=~\"([^\"]+)\"", expression);
            String names =
                    expression.replaceAll(
                            "\\{[^}]*}|\\[[^]]*]|\\b(on|by) \\([^)]*\\)|\\w+\\(", " ");
            assertThat(found("\\b([a-z]+(?:_[a-z0-9]+)+|up)\\b", names))
                    .as(expression)
                    .hasSizeGreaterThan(patterns.isEmpty() ? 0 : -1)
                    .isSubsetOf(samples);
            assertThat(patterns)
                    .allMatch(pattern -> samples.stream().anyMatch(name -> name.matches(pattern)));
        }
    }

    /** As far as it can be told without a parser of YAML: the rules have one form. */
    @Test
    void everyAlertIsWholeAndThePageNamesIt() throws IOException {
        String rules = Files.readString(RULES);
        List<String> blocks = List.of(rules.split("\n {6}- alert: ")).subList(1, count(rules) + 1);
        for (String block : blocks) {
            assertThat(block)
                    .matches(
                            "(?s)Anneal\\w+\n {8}expr: [^\n]+\n( {8}for: \\d+[mh]\n)?"
                                    + " {8}labels:\n {10}severity: (page|ticket)\n"
                                    + " {8}annotations:\n {10}summary: \"[^\"\n]+\"\n"
                                    + " {10}description: \"[^\"\n]+\"\n?");
        }
        assertThat(found("description: \"([^\n]+)", rules))
                .allMatch(text -> COMMAND.matcher(text).find(), "says what to type next");
        assertThat(Files.readString(COMMANDS))
                .contains(
                        found("\\banneal ([a-z]+)", rules.substring(rules.indexOf("rules:")))
                                .stream()
                                .map(name -> "`" + name)
                                .toList());
        assertThat(new TreeSet<>(found("`(Anneal\\w+)`", section("## Alerts"))))
                .isEqualTo(new TreeSet<>(found("- alert: (\\w+)", rules)));
    }

    private static int count(String rules) {
        return found("- alert: (\\w+)", rules).size();
    }
}
