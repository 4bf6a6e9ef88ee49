package io.annealdb.cli.transfer;

/** Names and texts as InfluxQL writes them. */
final class Quoted {
    private Quoted() {}

    static String name(String name) {
        return '"' + escaped(name).replace("\"", "\\\"") + '"';
    }

    static String text(String text) {
        return '\'' + escaped(text).replace("'", "\\'") + '\'';
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    /** What stands before the dot of a measurement; an empty policy is the default one. */
    static String policy(String database, String policy) {
        return name(database) + "." + (policy.isEmpty() ? "" : name(policy));
    }
}
