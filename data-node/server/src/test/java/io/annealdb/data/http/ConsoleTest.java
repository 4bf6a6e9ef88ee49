package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annealdb.data.account.AccountSettings;
import io.annealdb.data.http.console.ConsoleFile;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.proto.CreateUser;
import io.annealdb.proto.MetaCommand;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With {@code [http] auth-enabled}: the page is for everybody, what it shows is not. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsoleTest {
    private static final Pattern IMPORT = Pattern.compile("from '\\./([^']+)'");

    private ServedApi api;

    @BeforeAll
    void serve() throws IOException, MetaUnavailableException {
        api = new ServedApi(new AccountSettings(true, "secret", false, true));
        create("root", true);
        create("jdoe", false);
        api.linearizable();
    }

    @AfterAll
    void close() {
        api.close();
    }

    private void create(String name, boolean admin) throws MetaUnavailableException {
        String hash = PasswordHash.of(name, 1, new Random(1)).text();
        CreateUser user =
                CreateUser.newBuilder().setName(name).setPassword(hash).setAdmin(admin).build();
        api.meta.execute(MetaCommand.newBuilder().setCreateUser(user).build());
    }

    private static String header(HttpResponse<?> reply, String name) {
        return reply.headers().firstValue(name).orElse("");
    }

    @ParameterizedTest
    @CsvSource({
        "/console/,text/html; charset=utf-8",
        "/console/index.html,text/html; charset=utf-8",
        "/console/app.js,text/javascript; charset=utf-8",
        "/console/style.css,text/css; charset=utf-8",
        "/console/icon.svg,image/svg+xml",
        "/console/uplot/LICENSE,text/plain; charset=utf-8"
    })
    void thePageLoadsWithoutAUser(String path, String type) {
        HttpResponse<String> reply = api.get(path);
        assertThat(reply.statusCode()).isEqualTo(200);
        assertThat(header(reply, "Content-Type")).isEqualTo(type);
        assertThat(header(reply, "X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(header(reply, "Content-Security-Policy"))
                .contains("default-src 'none'", "script-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe", "http");
        assertThat(reply.body()).isNotEmpty();
    }

    @Test
    void everyModuleThatOneImportsIsServed() {
        List<String> modules =
                ConsoleFile.all().stream()
                        .flatMap(file -> IMPORT.matcher(file.text()).results())
                        .map((MatchResult found) -> found.group(1))
                        .distinct()
                        .toList();
        assertThat(modules)
                .contains("node.js")
                .allSatisfy(module ->
                        assertThat(api.get("/console/" + module).statusCode()).isEqualTo(200));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console/nothing", "/console/package.html"})
    void whatIsNotOfItIsNotFound(String path) {
        assertThat(api.get(path).statusCode()).isEqualTo(404);
    }

    @Test
    void withoutTheSlashItIsSentThere() {
        HttpResponse<String> reply = api.get("/console");
        assertThat(reply.statusCode()).isEqualTo(308);
        assertThat(header(reply, "Location")).isEqualTo("/console/");
    }

    @Test
    void theClusterIsForAdmins() throws IOException {
        assertThat(api.get("/api/cluster").statusCode()).isEqualTo(401);
        assertThat(api.get("/api/cluster?u=root&p=no").statusCode()).isEqualTo(401);
        assertThat(api.get("/api/cluster?u=jdoe&p=jdoe").statusCode()).isEqualTo(403);
        HttpResponse<String> reply = api.get("/api/cluster?u=root&p=root");
        assertThat(reply.statusCode()).isEqualTo(200);
        assertThat(header(reply, "Cache-Control")).isEqualTo("no-store");
        JsonNode report = new ObjectMapper().readTree(reply.body());
        assertThat(report.path("node").asText()).isEqualTo("data-1");
        assertThat(report.path("problems").path(0).path("text").asText())
                .contains("No meta leader is known");
    }

    @Test
    void theRepairOfAShardIsForAdmins() {
        assertThat(api.get("/api/cluster/ring?shard=7").statusCode()).isEqualTo(401);
        assertThat(api.get("/api/cluster/ring?shard=7&u=jdoe&p=jdoe").statusCode()).isEqualTo(403);
        assertThat(api.get("/api/cluster/ring?shard=7&u=root&p=root").body())
                .contains("\"job\":null", "\"hops\":[]");
        assertThat(api.get("/api/cluster/ring?shard=x&u=root&p=root").statusCode()).isEqualTo(400);
    }

    private HttpResponse<String> repair(String path, String body, String... headers) {
        HttpRequest.Builder request =
                api.request("/api/cluster/repairs" + path)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(body));
        for (int i = 0; i < headers.length; i += 2) {
            request.setHeader(headers[i], headers[i + 1]);
        }
        return api.send(request);
    }

    private static String starting(String scope) {
        return "{%s\"at\":\"%s\",\"key\":\"k\"}".formatted(scope, ServedApi.NOW);
    }

    @Test
    void repairsAreForAdminsWhoseLoginGoesOnToMeta() {
        api.repairs.clear();
        for (String path : List.of("", "/preview", "/r-3/pause", "/r-3/resume", "/r-3/cancel")) {
            assertThat(repair(path, "{}").statusCode()).isEqualTo(401);
            assertThat(repair(path + "?u=jdoe&p=jdoe", "{}").statusCode()).isEqualTo(403);
            assertThat(api.get("/api/cluster/repairs" + path).statusCode()).isEqualTo(405);
        }
        assertThat(api.repairs).isEmpty();
        String root = "Basic cm9vdDpyb290";
        assertThat(repair("/preview", "{\"shard\":7}", "Authorization", root).body())
                .contains("\"shard\":7", "\"hops\":[]");
        assertThat(repair("?u=root&p=root", starting("\"shard\":7,")).body())
                .isEqualTo("{\"job\":\"r-1\"}\n");
        assertThat(repair("/r-3/pause", "{}", "Authorization", root).body())
                .contains("\"job\":\"r-3\"", "\"state\":\"paused\"");
        assertThat(api.repairs)
                .hasSize(3)
                .allSatisfy(asked -> assertThat(asked).startsWith(root + " "))
                .last()
                .asString()
                .endsWith("changes r-3 to PAUSED");
    }

    @ParameterizedTest
    @CsvSource({
        "Content-Type,text/plain,415",
        "Content-Type,application/x-www-form-urlencoded,415",
        "Origin,http://elsewhere.example,403",
        "Origin,null,403",
        "Sec-Fetch-Site,cross-site,403",
        "Sec-Fetch-Site,same-site,403"
    })
    void aPageOfAnotherSiteStartsNothing(String header, String value, int status) {
        api.repairs.clear();
        assertThat(repair("?u=root&p=root", starting(""), header, value).statusCode())
                .isEqualTo(status);
        assertThat(api.repairs).isEmpty();
    }

    @Test
    void theNodesOwnPageDoes() {
        String own = "http://127.0.0.1:" + api.port();
        assertThat(repair("?u=root&p=root", starting(""), "Origin", own).statusCode())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{",
                "{}",
                "{\"at\":\"2026-11-24T08:00:00Z\"}",
                "{\"at\":\"2026-11-24T06:00:00Z\",\"key\":\"k\"}",
                "{\"shard\":\"7\",\"at\":\"2026-11-24T08:00:00Z\",\"key\":\"k\"}",
                "{\"shrad\":7,\"at\":\"2026-11-24T08:00:00Z\",\"key\":\"k\"}"
            })
    void whatIsNotUnderstoodStartsNothing(String body) {
        api.repairs.clear();
        assertThat(repair("?u=root&p=root", body).statusCode()).isEqualTo(400);
        assertThat(api.repairs).isEmpty();
    }
}
