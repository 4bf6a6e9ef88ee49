package io.annealdb.data.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.annealdb.data.account.Access;
import io.annealdb.data.account.AccountSettings;
import io.annealdb.image.account.PasswordHash;
import io.annealdb.meta.client.MetaUnavailableException;
import io.annealdb.meta.client.account.UserToken;
import io.annealdb.meta.client.operator.AuditLog;
import io.annealdb.proto.CreateDatabase;
import io.annealdb.proto.CreateUser;
import io.annealdb.proto.DropUser;
import io.annealdb.proto.GrantPrivilege;
import io.annealdb.proto.MetaCommand;
import io.annealdb.proto.PrivilegeProto;
import io.annealdb.proto.SetPassword;
import io.annealdb.query.ast.AccountStatement;
import io.annealdb.query.ast.Statement;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Replies and texts are those of InfluxDB with {@code auth-enabled = true}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuthenticationTest {
    private static final Random RANDOM = new Random(1);

    private ServedApi api;

    @BeforeAll
    void serve() throws IOException {
        api = new ServedApi(new AccountSettings(true, "secret", false, true));
    }

    @AfterAll
    void close() {
        api.close();
    }

    /** An admin "root", and "jdoe" who may read "db"; each has their name as password. */
    @BeforeEach
    void users() throws MetaUnavailableException {
        api.forget();
        api.meta.setReachable(true);
        for (String gone : new String[] {"root", "jdoe"}) {
            change(MetaCommand.newBuilder().setDropUser(DropUser.newBuilder().setName(gone)));
        }
        api.linearizable();
    }

    private void rootAndJdoe() throws MetaUnavailableException {
        change(
                MetaCommand.newBuilder()
                        .setCreateDatabase(CreateDatabase.newBuilder().setName("db")));
        create("root", true);
        create("jdoe", false);
        change(
                MetaCommand.newBuilder()
                        .setGrantPrivilege(
                                GrantPrivilege.newBuilder()
                                        .setUser("jdoe")
                                        .setDatabase("db")
                                        .setPrivilege(PrivilegeProto.READ)));
        api.linearizable();
    }

    private void create(String name, boolean admin) throws MetaUnavailableException {
        change(
                MetaCommand.newBuilder()
                        .setCreateUser(
                                CreateUser.newBuilder()
                                        .setName(name)
                                        .setPassword(hash(name))
                                        .setAdmin(admin)));
    }

    private void change(MetaCommand.Builder command) throws MetaUnavailableException {
        api.meta.execute(command.build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ping", "/status", "/health", "/metrics"})
    void whoWatchesNeedsAUserWhereThatIsSet(String path) throws Exception {
        try (ServedApi watched = new ServedApi(new AccountSettings(true, "", true, false))) {
            watched.meta.execute(
                    MetaCommand.newBuilder()
                            .setNow(1)
                            .setCreateUser(
                                    CreateUser.newBuilder().setName("eve").setPassword(hash("eve")))
                            .build());
            assertThat(watched.get(path).statusCode()).isEqualTo(401);
            assertThat(watched.get(path + "?u=eve&p=eve").statusCode()).isBetween(200, 204);
        }
    }

    private static String hash(String password) {
        return PasswordHash.of(password, 1, RANDOM).text();
    }

    private HttpResponse<String> show(String authorization) {
        return api.send(
                api.request("/query?db=db&q=SELECT+v+FROM+m")
                        .header("Authorization", authorization));
    }

    private static String basic(String pair) {
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertRefused(HttpResponse<String> reply, int status, String error) {
        assertThat(reply.statusCode()).isEqualTo(status);
        assertThat(reply.body()).isEqualTo("{\"error\":\"" + error.replace("\"", "\\\"") + "\"}\n");
        assertThat(reply.headers().firstValue("WWW-Authenticate"))
                .isEqualTo(
                        status == 401
                                ? java.util.Optional.of("Basic realm=\"InfluxDB\"")
                                : java.util.Optional.empty());
    }

    @Test
    void withoutAnyUserTheFirstMustBeAnAdmin() {
        String first = "create admin user first or disable authentication";
        assertRefused(api.query("q", "SHOW DATABASES"), 403, "error authorizing query: " + first);
        assertRefused(
                api.query("q", "CREATE USER a WITH PASSWORD 'x'"),
                403,
                "error authorizing query: " + first);
        assertRefused(
                api.post("/write?db=db", "m v=1"),
                403,
                "user is required to write to database \"db\"");
        assertThat(
                        api.query("q", "CREATE USER a WITH PASSWORD 'x' WITH ALL PRIVILEGES")
                                .statusCode())
                .isEqualTo(200);
        assertThat(api.executed)
                .containsExactly("CREATE USER a WITH PASSWORD [REDACTED] WITH ALL PRIVILEGES");
    }

    @Test
    void allWaysToSayWhoOneIs() throws MetaUnavailableException {
        rootAndJdoe();
        assertThat(show(basic("jdoe:jdoe")).statusCode()).isEqualTo(200);
        assertThat(show("Token jdoe:jdoe").statusCode()).isEqualTo(200);
        String token = new UserToken("secret").sign("jdoe", api.now.plusSeconds(9));
        assertThat(show("Bearer " + token).statusCode()).isEqualTo(200);
        assertThat(api.get("/query?db=db&u=jdoe&p=jdoe&q=SELECT+v+FROM+m").statusCode())
                .isEqualTo(200);
        String nobody = new UserToken("secret").sign("noone", api.now.plusSeconds(9));
        assertRefused(show("Bearer " + nobody), 401, "user not found");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '>',
            value = {
                "Basic > unable to parse authentication credentials",
                "Basic !!! > unable to parse authentication credentials",
                "Basic amRvZQ== > unable to parse authentication credentials",
                "Foo bar > unable to parse authentication credentials",
                "Token jdoe > unable to parse authentication credentials",
                "Token :x > username required",
                "Token jdoe:no > authorization failed",
                "Token noone:x > authorization failed",
                "Bearer abc > token contains an invalid number of segments"
            })
    void whoCannotSayWhoTheyAreIsTurnedAway(String authorization, String error)
            throws MetaUnavailableException {
        rootAndJdoe();
        assertRefused(show(authorization), 401, error);
        assertRefused(
                api.send(
                        api.request("/write?db=db")
                                .header("Authorization", authorization)
                                .POST(java.net.http.HttpRequest.BodyPublishers.ofString("m v=1"))),
                401,
                error);
        assertThat(api.executed).isEmpty();
        assertThat(api.written).isEmpty();
    }

    @Test
    void nothingOfARequestIsDoneIfOneStatementIsNotAllowed() throws MetaUnavailableException {
        rootAndJdoe();
        assertRefused(
                api.query(
                        "db",
                        "db",
                        "u",
                        "jdoe",
                        "p",
                        "jdoe",
                        "q",
                        "SHOW SERIES; DROP SERIES FROM m"),
                403,
                "error authorizing query: jdoe not authorized to execute statement"
                        + " 'DROP SERIES FROM m', requires WRITE on db");
        assertThat(api.executed).isEmpty();
        assertRefused(
                api.post("/write?db=db&u=jdoe&p=jdoe", "m v=1"),
                403,
                "\"jdoe\" user is not authorized to write to database \"db\"");
        assertThat(api.post("/write?db=db&u=root&p=root", "m v=1").statusCode()).isEqualTo(204);
    }

    @Test
    void aNewPasswordCountsAtOnceAndTheOldOneNoMore() throws MetaUnavailableException {
        rootAndJdoe();
        assertThat(show("Token jdoe:jdoe").statusCode()).isEqualTo(200);
        assertThat(show("Token jdoe:new").statusCode()).isEqualTo(401);
        change(
                MetaCommand.newBuilder()
                        .setSetPassword(
                                SetPassword.newBuilder().setUser("jdoe").setPassword(hash("new"))));
        assertThat(show("Token jdoe:new").statusCode()).isEqualTo(200);
        assertThat(show("Token jdoe:jdoe").statusCode()).isEqualTo(401);
    }

    @Test
    void aUserWhomThisNodeHasNotHeardOfIsAskedFor() throws MetaUnavailableException {
        rootAndJdoe();
        create("news", true);
        assertThat(api.image.user("news")).isEmpty();
        assertThat(show("Token news:news").statusCode()).isEqualTo(200);
        change(MetaCommand.newBuilder().setDropUser(DropUser.newBuilder().setName("news")));
    }

    @Test
    void whileMetaIsAwayUsersComeThroughAndNobodyIsTurnedAwayForGood()
            throws MetaUnavailableException {
        rootAndJdoe();
        api.meta.setReachable(false);
        assertThat(show("Token jdoe:jdoe").statusCode()).isEqualTo(200);
        assertThat(show("Token stranger:x").statusCode()).isEqualTo(503);
    }

    @Test
    void aPrivilegeGrantedThroughAnotherNodeCountsAtOnce() throws MetaUnavailableException {
        rootAndJdoe();
        String write = "/write?db=db&u=jdoe&p=jdoe";
        assertThat(api.post(write, "m v=1").statusCode()).isEqualTo(403);
        api.meta.setReachable(false);
        assertThat(api.post(write, "m v=1").statusCode()).as("perhaps by now").isEqualTo(503);
        api.meta.setReachable(true);
        change(
                MetaCommand.newBuilder()
                        .setGrantPrivilege(
                                GrantPrivilege.newBuilder()
                                        .setUser("jdoe")
                                        .setDatabase("db")
                                        .setPrivilege(PrivilegeProto.ALL)));
        assertThat(api.post(write, "m v=1").statusCode()).isEqualTo(204);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/prom/write", "/api/v1/prom/read"})
    void prometheusNeedsAUserWhoMay(String path) throws MetaUnavailableException {
        rootAndJdoe();
        assertThat(api.post(path + "?db=db", "").statusCode()).isEqualTo(401);
        assertThat(api.post(path + "?db=db&u=jdoe&p=no", "").statusCode()).isEqualTo(401);
        int mayRead = path.endsWith("read") ? 400 : 403;
        assertThat(api.post(path + "?db=db&u=jdoe&p=jdoe", "").statusCode()).isEqualTo(mayRead);
        assertThat(api.post(path + "?db=db&u=root&p=root", "").statusCode())
                .as("let in, and the body is none")
                .isEqualTo(400);
    }

    @Test
    void whoWatchesNeedsNoUserUnlessThatIsSet() throws MetaUnavailableException {
        rootAndJdoe();
        assertThat(api.get("/ping").statusCode()).isEqualTo(204);
        assertThat(api.get("/metrics").statusCode()).isEqualTo(200);
        assertThat(api.get("/debug/vars").statusCode()).isEqualTo(401);
        assertThat(api.get("/debug/vars?u=jdoe&p=jdoe").statusCode()).isEqualTo(403);
        assertThat(api.get("/debug/vars?u=root&p=root").statusCode()).isEqualTo(200);
    }

    @Test
    void administrativeStatementsAreNotedWithoutPasswords() throws Exception {
        rootAndJdoe();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        Logger logger = (Logger) LoggerFactory.getLogger(AuditLog.class);
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
        String statements = "SHOW DATABASES; CREATE USER eve WITH PASSWORD 'secret'";
        String forward =
                "CREATE SUBSCRIPTION s ON db.autogen DESTINATIONS ALL 'http://u:a/b@secret@h:1'";
        try {
            api.query("u", "root", "p", "root", "q", statements);
            api.query("u", "root", "p", "root", "q", forward);
            api.query("u", "jdoe", "p", "jdoe", "q", "DROP DATABASE db");
        } finally {
            logger.detachAppender(log);
            logger.setAdditive(true);
            logger.setLevel(null);
        }
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .noneMatch(line -> line.contains("secret"))
                .satisfiesExactly(
                        line ->
                                assertThat(line)
                                        .isEqualTo(
                                                "Audit: root at 127.0.0.1: CREATE USER eve WITH"
                                                        + " PASSWORD [REDACTED]: done"),
                        line -> assertThat(line).contains("://[REDACTED]@h:1"),
                        line ->
                                assertThat(line)
                                        .startsWith(
                                                "Audit: jdoe at 127.0.0.1: DROP DATABASE db:"
                                                        + " refused: "));
    }

    /** The statements of a request may arrive long after its headers. */
    @Test
    void nobodyIsTheFirstUserOnceThereIsOne() throws MetaUnavailableException {
        Access early = api.accounts.of("", "", "", "host");
        rootAndJdoe();
        List<Statement> admin = List.of(new AccountStatement.CreateUser("eve", "eve", true));
        assertThatThrownBy(() -> early.checkQuery(admin, "")).hasMessage("authorization failed");
    }

    @Test
    void aRequestUnderWayHasNoRightsOnceItsPasswordIsChanged() throws MetaUnavailableException {
        rootAndJdoe();
        Access root = api.accounts.of("root", "root", "", "host");
        Access jdoe = api.accounts.of("jdoe", "jdoe", "", "host");
        root.checkAdmin();
        change(
                MetaCommand.newBuilder()
                        .setSetPassword(
                                SetPassword.newBuilder().setUser("root").setPassword(hash("new"))));
        change(MetaCommand.newBuilder().setDropUser(DropUser.newBuilder().setName("jdoe")));
        create("jdoe", true);
        assertThatThrownBy(jdoe::checkAdmin).hasMessage("authorization failed");
        assertThatThrownBy(root::checkAdmin).hasMessage("authorization failed");
    }
}
