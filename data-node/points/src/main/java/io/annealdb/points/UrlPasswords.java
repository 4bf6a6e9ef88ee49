package io.annealdb.points;

import java.util.regex.Pattern;

/** Takes user and password out of URLs. */
public final class UrlPasswords {
    private static final String HIDDEN = "://[REDACTED]@";
    private static final Pattern ANY_USER = Pattern.compile("://\\S{0,1024}@");
    private static final Pattern ESCAPED_USER = Pattern.compile("://[^@/?#]+@");

    private UrlPasswords() {}

    /** Of all in a text, however badly they are escaped; it may take more than these. */
    public static String hidden(String text) {
        return ANY_USER.matcher(text).replaceAll(HIDDEN);
    }

    /** Of a valid URL, which stays one. */
    public static String hiddenInValid(String url) {
        return ESCAPED_USER.matcher(url).replaceFirst(HIDDEN);
    }
}
