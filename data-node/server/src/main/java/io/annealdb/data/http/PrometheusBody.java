package io.annealdb.data.http;

import io.annealdb.data.http.prometheus.MalformedMessageException;
import io.annealdb.data.http.prometheus.MessageTooLargeException;
import io.annealdb.data.http.prometheus.RemoteRead;
import io.annealdb.data.http.prometheus.RemoteWrite;
import io.annealdb.data.http.prometheus.UnsupportedMessageException;
import io.annealdb.points.line.ParsedLines;
import io.annealdb.query.ast.SelectStatement;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads bodies of Prometheus; what is wrong with one is a refusal. */
final class PrometheusBody {
    private final int bytesMax;

    /**
     * @param bytesMax of one body, unpacked
     */
    PrometheusBody(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Looks at the headers of a write before its body is read. */
    Endpoint checked(Endpoint write) {
        return exchange -> {
            orRefused(() -> {
                RemoteWrite.check(
                        exchange.header("Content-Type"), exchange.header("Content-Encoding"));
                return null;
            });
            write.serve(exchange);
        };
    }

    ParsedLines points(byte[] body, int length) {
        RemoteWrite.Samples samples = orRefused(() -> RemoteWrite.samples(body, length, bytesMax));
        if (samples.histograms() == 0) {
            return new ParsedLines(samples.rows(), samples.refused(), List.of());
        }
        String why =
                samples.histograms()
                        + " series of native histograms cannot be stored; have Prometheus scrape"
                        + " classic ones, and leave send_native_histograms off";
        if (samples.rows().isEmpty()) {
            throw new Refusal(415, why);
        }
        List<String> refused = Stream.concat(Stream.of(why), samples.refused().stream()).toList();
        return new ParsedLines(samples.rows(), refused, List.of());
    }

    List<SelectStatement> statements(byte[] body, int length) {
        return orRefused(() -> RemoteRead.statements(body, length, bytesMax));
    }

    private static <T> T orRefused(Supplier<T> read) {
        try {
            return read.get();
        } catch (MalformedMessageException e) {
            throw new Refusal(400, e.getMessage());
        } catch (MessageTooLargeException e) {
            throw new Refusal(413, "Request Entity Too Large");
        } catch (UnsupportedMessageException e) {
            throw new Refusal(415, e.getMessage());
        }
    }
}
