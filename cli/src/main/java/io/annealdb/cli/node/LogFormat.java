package io.annealdb.cli.node;

import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.encoder.Encoder;
import io.annealdb.wire.ClientRequest;
import java.nio.charset.StandardCharsets;

/** How a node writes its log; the names are those of the option. */
public enum LogFormat {
    /** A line of text for people; stack traces follow it. */
    text,
    /** {@link JsonLines}, for programs. */
    json;

    /** The request, if there is one, stands in front of the message. */
    private static final String PATTERN =
            "%d{yyyy-MM-dd'T'HH:mm:ss.SSS'Z',UTC} %-5level [%thread] %logger{20} -"
                    + "%replace( [%X{"
                    + ClientRequest.KEY
                    + "}]){' \\[\\]$', ''} %msg%n%xEx";

    /**
     * @param node the name that JSON has in each line
     */
    Encoder<ILoggingEvent> encoder(String node) {
        if (this == json) {
            return new JsonLines(node);
        }
        PatternLayoutEncoder encoder = new PatternLayoutEncoder();
        encoder.setPattern(PATTERN);
        encoder.setCharset(StandardCharsets.UTF_8);
        return encoder;
    }
}
