package io.annealdb.data.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.annealdb.data.http.console.ClusterRepairs;
import io.annealdb.data.http.console.Operator;
import io.annealdb.data.http.console.RepairRefusedException;
import io.annealdb.data.http.console.WantedRepair;
import io.annealdb.data.image.ClusterView;
import io.annealdb.data.report.Json;
import io.annealdb.image.ClusterImage;
import io.annealdb.image.MetaNodeInfo;
import io.annealdb.meta.client.account.AccessRefusedException;
import io.annealdb.meta.client.operator.AuditLog;
import io.annealdb.points.ShardId;
import io.annealdb.repair.job.JobState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Repairs under {@code /api/cluster/repairs}. The operator's login goes on to meta, which decides
 * as it does for a command.
 */
final class RepairRoutes {
    private static final Set<String> POST = Set.of("POST");
    private static final String ROOT = "/api/cluster/repairs";
    private static final int BODY_BYTES_MAX = 10_000;

    /** Beyond that a request that comes again could meet a job that is forgotten. */
    private static final Duration LATE_MAX = Duration.ofHours(1);

    private static final Map<String, JobState> CHANGES =
            Map.of(
                    "pause", JobState.PAUSED,
                    "resume", JobState.QUEUED,
                    "cancel", JobState.CANCELLED);

    private final ClusterRepairs repairs;
    private final ClusterView cluster;
    private final InstantSource clock;

    RepairRoutes(ClusterRepairs repairs, ClusterView cluster, InstantSource clock) {
        this.repairs = repairs;
        this.cluster = cluster;
        this.clock = clock;
    }

    Router add(Router router, UnaryOperator<Endpoint> forAdmins) {
        router.add(ROOT, POST, forAdmins.apply(ownPage(this::start)));
        router.add(ROOT + "/preview", POST, forAdmins.apply(ownPage(this::preview)));
        CHANGES.forEach((verb, state) ->
                router.add(
                        ROOT + "/" + Router.ANY + "/" + verb,
                        POST,
                        forAdmins.apply(ownPage(exchange -> change(exchange, verb, state)))));
        return router;
    }

    private void preview(Exchange exchange) throws IOException {
        JsonNode asked = body(exchange, Set.of("shard"));
        ShardId shard =
                shard(asked)
                        .orElseThrow(
                                () -> new Refusal(400, "shard is missing, such as {\"shard\":7}"));
        ConsoleRoutes.tell(decided(() -> repairs.preview(operator(exchange), shard)), exchange);
    }

    private void start(Exchange exchange) throws IOException {
        JsonNode asked = body(exchange, Set.of("shard", "database", "at", "key"));
        WantedRepair wanted =
                new WantedRepair(
                        shard(asked),
                        Optional.of(text(asked, "database")).filter(name -> !name.isEmpty()),
                        time(text(asked, "at")),
                        text(asked, "key"));
        if (wanted.key().isEmpty()) {
            throw new Refusal(
                    400,
                    "key is missing: any text that no other request has, so that this one starts"
                            + " one job however often it is sent");
        }
        String what =
                "start repair"
                        + wanted.shard().map(shard -> " of shard " + shard).orElse("")
                        + wanted.database().map(name -> " of database " + name).orElse("");
        String job = noted(exchange, what, () -> repairs.start(operator(exchange), wanted));
        ConsoleRoutes.tell(Map.of("job", job), exchange);
    }

    private void change(Exchange exchange, String verb, JobState wanted) throws IOException {
        body(exchange, Set.of());
        String job = exchange.path().split("/")[4];
        JobState state =
                noted(
                        exchange,
                        verb + " repair " + job,
                        () -> repairs.change(operator(exchange), job, wanted));
        ConsoleRoutes.tell(
                Map.of("job", job, "state", state.name().toLowerCase(Locale.ROOT)), exchange);
    }

    /** Once it has answered, the node's log tells who did it. */
    private static <A> A noted(Exchange exchange, String what, Supplier<A> act) {
        String who = StatementAudit.of(exchange).who();
        try {
            A answer = decided(act);
            AuditLog.note(who, what, "done");
            return answer;
        } catch (Refusal | AccessRefusedException e) {
            AuditLog.note(who, what, "refused: " + e.getMessage());
            throw e;
        }
    }

    private static <A> A decided(Supplier<A> question) {
        try {
            return question.get();
        } catch (RepairRefusedException e) {
            throw new Refusal(e.isPassing() ? 503 : 409, e.getMessage());
        }
    }

    /** As they have shown this node who they are, they show it to meta. */
    private Operator operator(Exchange exchange) {
        String user = exchange.query().get("u");
        String pair = user + ":" + exchange.query().get("p");
        ClusterImage image = cluster.image();
        return new Operator(
                user.isEmpty()
                        ? exchange.header("Authorization")
                        : "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(pair.getBytes(StandardCharsets.UTF_8)),
                image.operatorLogin() || !exchange.access().user().isEmpty(),
                image.metaNodes().stream().map(MetaNodeInfo::operatorAddress).toList());
    }

    /**
     * Where nobody need log in, the browser of an operator could be made to send this by any page
     * that they look at: every origin may read answers, as InfluxDB has it.
     */
    private static Endpoint ownPage(Endpoint endpoint) {
        return exchange -> {
            String site = exchange.header("Sec-Fetch-Site");
            String origin = exchange.header("Origin");
            String host = exchange.header("Host");
            boolean own =
                    site.isEmpty()
                            ? origin.isEmpty()
                                    || origin.replaceFirst("^https?://", "").equalsIgnoreCase(host)
                            : site.equals("same-origin") || site.equals("none");
            if (!own) {
                throw new Refusal(
                        403,
                        "repairs are not taken from pages of another site: this one is of "
                                + (origin.isEmpty() ? "another" : origin)
                                + ", and the node was called as "
                                + host
                                + ". Open the node's own /console/; a proxy before it must pass on"
                                + " the header Host");
            }
            endpoint.serve(exchange);
        };
    }

    private static JsonNode body(Exchange exchange, Set<String> known) throws IOException {
        String type = exchange.header("Content-Type");
        if (!type.split(";")[0].strip().equalsIgnoreCase("application/json")) {
            throw new Refusal(415, "send JSON, with Content-Type: application/json");
        }
        byte[] bytes = exchange.body().readNBytes(BODY_BYTES_MAX + 1);
        if (bytes.length > BODY_BYTES_MAX) {
            throw new Refusal(413, "a repair is asked for in " + BODY_BYTES_MAX + " bytes");
        }
        JsonNode asked;
        try {
            asked = new ObjectMapper().readTree(bytes);
        } catch (JsonProcessingException e) {
            throw new Refusal(400, "no JSON: " + e.getOriginalMessage());
        }
        if (!asked.isObject()) {
            throw new Refusal(400, "send a JSON object, {} at the least");
        }
        asked.fieldNames()
                .forEachRemaining(name -> {
                    if (!known.contains(name)) {
                        throw new Refusal(400, "unknown field \"" + name + "\"");
                    }
                });
        return asked;
    }

    private static Optional<ShardId> shard(JsonNode asked) {
        JsonNode shard = asked.path("shard");
        if (shard.isMissingNode()) {
            return Optional.empty();
        }
        if (!shard.isIntegralNumber() || !shard.canConvertToLong() || shard.asLong() < 1) {
            throw new Refusal(400, "shard must be the number of one, such as {\"shard\":7}");
        }
        return Optional.of(new ShardId(shard.asLong()));
    }

    private static String text(JsonNode asked, String name) {
        JsonNode value = asked.path(name);
        if (!value.isMissingNode() && !value.isTextual()) {
            throw new Refusal(400, name + " must be a text");
        }
        return value.asText();
    }

    private Instant time(String text) {
        Instant now = clock.instant();
        try {
            Instant at = Instant.parse(text);
            if (Duration.between(at, now).abs().compareTo(LATE_MAX) <= 0) {
                return at;
            }
        } catch (DateTimeParseException e) {
            // Said below.
        }
        throw new Refusal(
                400,
                "at must be the time of the request, within an hour of this node's, such as "
                        + Json.timeOf(now));
    }
}
