package io.annealdb.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A headless Chromium, by the few calls of WebDriver that the tests need. */
final class Browser implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PORT = Pattern.compile("successfully on port (\\d+)\\.");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String address;
    private String session;

    private Browser(Process driver) {
        this.driver = driver;
    }

    static boolean isInstalled() {
        return Programs.find("chromium").isPresent() && Programs.find("chromedriver").isPresent();
    }

    static Browser start(Path dir) throws Exception {
        Path log = Files.createDirectories(dir).resolve("driver.log");
        var browser =
                new Browser(
                        new ProcessBuilder("chromedriver", "--port=0")
                                .redirectErrorStream(true)
                                .redirectOutput(log.toFile())
                                .start());
        try {
            Matcher port =
                    Waiting.until(
                            "chromedriver listens",
                            () -> PORT.matcher(Files.readString(log)),
                            Matcher::find);
            browser.address = "http://127.0.0.1:" + port.group(1);
            String sessions = browser.address + "/session";
            JsonNode made = browser.post(sessions, capabilities(dir.resolve("profile")));
            browser.session = sessions + "/" + made.path("sessionId").asText();
            return browser;
        } catch (Exception e) {
            browser.close();
            throw e;
        }
    }

    private static Map<String, Object> capabilities(Path profile) {
        var flags =
                new ArrayList<>(
                        List.of(
                                "--headless",
                                "--disable-gpu",
                                "--disable-quic",
                                "--disable-dev-shm-usage",
                                "--no-first-run",
                                "--disable-background-networking",
                                "--disable-component-update",
                                "--disable-sync",
                                "--user-data-dir=" + profile));
        if (System.getProperty("user.name").equals("root")) {
            flags.add("--no-sandbox"); // or it does not start
        }
        var chromium =
                Map.of("binary", Programs.find("chromium").orElseThrow().getPath(), "args", flags);
        return Map.of(
                "capabilities", Map.of("alwaysMatch", Map.of("goog:chromeOptions", chromium)));
    }

    /** Loads a page anew, also if only the fragment differs. */
    void open(String url) throws IOException, InterruptedException {
        post(session + "/url", Map.of("url", "about:blank"));
        post(session + "/url", Map.of("url", url));
    }

    /** What a reader sees of the elements that a CSS selector finds; hidden ones are left out. */
    List<String> texts(String selector) throws IOException, InterruptedException {
        JsonNode found =
                run(
                        "return [...document.querySelectorAll(arguments[0])].filter(e => e.checkVisibility()).map(e => e.textContent)",
                        selector);
        return found.valueStream().map(JsonNode::asText).toList();
    }

    /** The first button whose text begins so. */
    void click(String text) throws IOException, InterruptedException {
        run(
                "[...document.querySelectorAll('button')].find(e => e.checkVisibility() && e.textContent.startsWith(arguments[0])).click()",
                text);
    }

    private JsonNode run(String script, String argument) throws IOException, InterruptedException {
        return post(session + "/execute/sync", Map.of("script", script, "args", List.of(argument)));
    }

    private JsonNode post(String url, Map<String, ?> body)
            throws IOException, InterruptedException {
        var request =
                HttpRequest.newBuilder(URI.create(url))
                        .timeout(Duration.ofMinutes(2))
                        .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                        .build();
        var reply = http.send(request, HttpResponse.BodyHandlers.ofString());
        JsonNode value = JSON.readTree(reply.body()).path("value");
        if (reply.statusCode() != 200) {
            throw new IOException("chromedriver refuses: " + value.path("message").asText());
        }
        return value;
    }

    @Override
    public void close() throws IOException {
        try (http) {
            if (address != null) {
                post(address + "/shutdown", Map.of()); // so that both remove their temporary files
                driver.waitFor(Duration.ofSeconds(30));
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            driver.descendants().forEach(ProcessHandle::destroyForcibly); // of a page that hangs
            driver.destroyForcibly().onExit().join();
        }
    }
}
