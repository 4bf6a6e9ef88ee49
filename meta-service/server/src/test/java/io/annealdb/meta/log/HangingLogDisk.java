package io.annealdb.meta.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftGroupId;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Until it is closed, no fsync of one member's log returns. Ratis has no seam for its disk: this
 * holds its thread at the line that it logs before each.
 */
final class HangingLogDisk extends TurboFilter implements AutoCloseable {
    private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final CompletableFuture<Void> answers = new CompletableFuture<>();
    private final String member;

    HangingLogDisk(String member, UUID group) {
        this.member = member + "@" + RaftGroupId.valueOf(group);
        start();
        logging.addTurboFilter(this);
    }

    @Override
    public FilterReply decide(
            Marker marker,
            Logger logger,
            Level level,
            String format,
            Object[] arguments,
            Throwable cause) {
        if ("{}: flush {}".equals(format) && arguments[0].toString().startsWith(member)) {
            answers.join();
        }
        return FilterReply.NEUTRAL;
    }

    @Override
    public void close() {
        logging.getTurboFilterList().remove(this);
        answers.complete(null);
    }
}
