package io.annealdb.data.influxd;

import com.fasterxml.jackson.databind.JsonNode;

/** Where our answer is meant to be another than that of influxd 1.6. */
final class OldAnswers {
    private OldAnswers() {}

    static boolean excuse(String statement, JsonNode theirs, JsonNode ours) {
        return theirs.isTextual() // infinity: influxd cannot write it and answers nothing at all
                // of several statements in place of the error that the first one had
                || error(theirs).equals("not executed") && !error(ours).isEmpty()
                || statement.contains("FROM (") && error(ours).startsWith("type error")
                || error(theirs).startsWith("type error") && error(ours).startsWith("unsupported")
                // 1.8 looks at the types of calls too
                || error(ours).startsWith("invalid argument type")
                // of several faults another may be named
                || error(ours).startsWith("unsupported")
                        && (error(theirs).startsWith("unsupported") || isEmpty(theirs))
                // there a later result fills in for those before it
                || statement.contains("fill(previous)") && statement.contains("DESC")
                // it shows any of the points that have the value
                || statement.contains("percentile(") && !statement.contains("time(");
    }

    /** The same where a subquery may read no point at all, and a bucket very few. */
    static boolean excuseAmongFewPoints(String statement, JsonNode theirs, JsonNode ours) {
        return excuse(statement, theirs, ours)
                || statement.contains("FROM (")
                        && isEmpty(ours)
                        && error(theirs).matches("(type error|unsupported).*")
                // a field keeps its type here after its last value is deleted
                || isEmpty(theirs) && error(ours).startsWith("type error")
                // its answer ends at a bucket that has too few values
                || statement.matches(".*percentile\\([^)]*, 1\\).*");
    }

    private static boolean isEmpty(JsonNode answer) {
        return answer.path("results").path(0).size() == 1;
    }

    private static String error(JsonNode answer) {
        return answer.path("results").path(0).path("error").asText();
    }
}
