package io.annealdb.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The console in a browser, with answers that no page could hold whole. */
@Tag("long")
@EnabledIf(
        value = "io.annealdb.cli.cluster.Browser#isInstalled",
        disabledReason = "chromium or chromedriver is not installed: the console is not tried")
class ConsoleIT {
    @TempDir private static Path dir;
    @AutoClose private static DevCluster cluster;
    @AutoClose private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        cluster = DevCluster.start(dir, 1, 1);
        cluster.query(1, "", "CREATE DATABASE d");
        browser = Browser.start(dir.resolve("browser"));
    }

    private static void write(int lines, IntFunction<String> line) {
        cluster.mustWrite(
                1, "d", "all", IntStream.range(0, lines).mapToObj(line).collect(joining("\n")));
    }

    private static void explore(String statement) throws Exception {
        browser.open(
                "http://127.0.0.1:%d/console/#/explore?db=d&q=%s"
                        .formatted(cluster.httpPort(), URLEncoder.encode(statement, UTF_8)));
        Waiting.until(
                "the answer is shown",
                () -> !browser.texts(".answers h3, .answers [role=alert]").isEmpty());
    }

    private static List<String> buttons() throws Exception {
        return browser.texts(".answers button");
    }

    @Test
    void aSmallAnswerIsShownWholeWithExactIntegersAndAChart() throws Exception {
        write(2, i -> "small n=" + (Long.MAX_VALUE - i) + "i,v=0.5 " + i * 1_000_000_000L);

        explore("SELECT * FROM small");

        assertThat(browser.texts(".answer td:not(:first-child)"))
                .containsExactly("9223372036854775807", "0.5", "9223372036854775806", "0.5");
        assertThat(browser.texts(".chart .u-label")).containsExactly("UTC", "n", "v");
        assertThat(buttons()).isEmpty();
    }

    @Test
    void wideRowsAreCutByTheirValuesAndShownSomeColumnsAtATime() throws Exception {
        // Each row has one of the fields, and is answered with a column for each.
        write(4_000, i -> "wide f%04d=%d %d".formatted(i, i, i));

        explore("SELECT * FROM wide");

        assertThat(browser.texts(".answers .warn-text"))
                .singleElement()
                .asString()
                .contains("is longer");
        assertThat(browser.texts(".answer th")).hasSize(50);
        assertThat(buttons())
                .containsExactly("More rows (200 of 300)", "More columns (50 of 4,001)");

        browser.click("More columns");
        browser.click("More rows");

        assertThat(browser.texts(".answer th")).hasSize(100).endsWith("f0098");
        assertThat(browser.texts(".answer tr:nth-child(99) td")).hasSize(100).endsWith("98");
        assertThat(browser.texts(".answer tr:nth-child(300) td")).hasSize(100);
        assertThat(buttons()).containsExactly("More columns (100 of 4,001)");
    }

    @Test
    void manyMeasurementsAreShownSomeTablesAtATime() throws Exception {
        write(6_000, i -> "m%04d v=1 %d".formatted(i / 2, i % 2 * 1_000_000_000));

        explore("SELECT v FROM /^m/");
        assertThat(browser.texts(".chart .u-label")).hasSize(41).endsWith("m0039 v");
        assertThat(browser.texts(".answer h3")).hasSize(20);
        browser.click("More tables");

        assertThat(browser.texts(".answer h3")).hasSize(40).endsWith("m0039 2 rows");
        assertThat(buttons()).containsExactly("More tables (40 of 3,000)");
    }
}
