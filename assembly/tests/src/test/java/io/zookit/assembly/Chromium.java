package io.zookit.assembly;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/** A browser without a window and with one page, told what to do by its DevTools protocol. */
final class Chromium implements AutoCloseable {
    /** The keys that a test presses, with their numbers in that protocol. */
    private static final Map<String, Integer> KEYS = Map.of(
            "Tab",
            9,
            "Enter",
            13,
            "Escape",
            27,
            "End",
            35,
            "Home",
            36,
            "ArrowLeft",
            37,
            "ArrowUp",
            38,
            "ArrowRight",
            39,
            "ArrowDown",
            40);

    /** What becomes of a question when the page that it was for is left. */
    private static final String GONE_ON = ".*(navigated|destroyed).*";

    private final Running browser;
    private final WebSocket page;
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<Map<?, ?>>> answers = new ConcurrentHashMap<>();
    private final List<String> complaints = new CopyOnWriteArrayList<>();

    private Chromium(Running browser, URI address) {
        this.browser = browser;
        this.page = HttpClient.newHttpClient()
                .newWebSocketBuilder()
                .buildAsync(address, new Messages())
                .join();
    }

    /** Where the browser is: in {@code CHROMIUM}, or on the path under one of its names. */
    static Optional<Path> installed() {
        Stream<Path> named = Stream.ofNullable(System.getenv("CHROMIUM")).map(Path::of);
        Stream<Path> onPath = Arrays.stream(System.getenv("PATH").split(":", -1))
                .flatMap(folder -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(folder, name)));
        return Stream.concat(named, onPath).filter(Files::isExecutable).findFirst();
    }

    /**
     * Starts a browser that asks for nothing by itself.
     *
     * @param directory for all that it writes
     */
    static Chromium start(Path program, Path directory) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-sync",
                "--disable-background-networking",
                "--disable-component-update",
                "--no-first-run",
                "--remote-debugging-port=0",
                "--user-data-dir=" + directory));
        if (System.getProperty("user.name").equals("root")) {
            // It does not start as root otherwise.
            command.add("--no-sandbox");
        }
        command.add("about:blank");
        Running browser =
                Running.start(directory, Map.of("HOME", directory.toString(), "TMPDIR", directory.toString()), command);
        String line = browser.awaitLine("DevTools listening on ws://127.0.0.1:[0-9]+/");
        int port = URI.create(line.substring(line.indexOf("ws://"))).getPort();
        List<?> pages = new Yaml().load(HttpPage.get(port, "/json/list").body());
        Object address = pages.stream()
                .map(each -> (Map<?, ?>) each)
                .filter(each -> "page".equals(each.get("type")))
                .findFirst()
                .orElseThrow()
                .get("webSocketDebuggerUrl");
        Chromium started = new Chromium(browser, URI.create(address.toString()));
        started.call("Runtime.enable", "");
        started.call("Log.enable", "");
        return started;
    }

    private final class Messages implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            text.append(part);
            if (last) {
                Map<?, ?> message = new Yaml().load(text.toString());
                text.setLength(0);
                if (message.get("id") instanceof Integer id) {
                    answers.remove(id).complete(message);
                } else if (List.of("Runtime.exceptionThrown", "Log.entryAdded").contains(message.get("method"))) {
                    complaints.add(message.get("params").toString());
                }
            }
            socket.request(1);
            return null;
        }
    }

    /** What scripts have thrown, and what the browser has refused to load or to run. */
    List<String> complaints() {
        return complaints;
    }

    private Map<?, ?> call(String method, String parameters) {
        Map<?, ?> message = answer(method, parameters);
        if (!(message.get("result") instanceof Map<?, ?> result)) {
            throw new AssertionError(method + ": " + message);
        }
        return result;
    }

    private Map<?, ?> answer(String method, String parameters) {
        int id = lastId.incrementAndGet();
        CompletableFuture<Map<?, ?>> answer = new CompletableFuture<>();
        answers.put(id, answer);
        page.sendText("{\"id\":" + id + ",\"method\":\"" + method + "\",\"params\":{" + parameters + "}}", true)
                .join();
        return answer.orTimeout(Running.PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    /** A text as the protocol has it, which is as JavaScript does too. */
    static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        text.chars()
                .forEach(each -> quoted.append(
                        each < ' ' || each == '"' || each == '\\' || each > '~'
                                ? String.format("\\u%04x", each)
                                : (char) each + ""));
        return quoted.append('"').toString();
    }

    void open(String address) {
        call("Page.navigate", "\"url\":" + quoted(address));
    }

    /** The value of an expression in the page, a promise's when it is kept. */
    Object value(String script) {
        Map<?, ?> result = call("Runtime.evaluate", evaluation(script));
        if (result.containsKey("exceptionDetails")) {
            throw new AssertionError(script + ": " + result);
        }
        return ((Map<?, ?>) result.get("result")).get("value");
    }

    private static String evaluation(String script) {
        return "\"awaitPromise\":true,\"returnByValue\":true,\"userGesture\":true,\"expression\":" + quoted(script);
    }

    /** Waits until an expression holds in the page, or in the one that it goes on to. What fails does not hold yet. */
    void until(String condition) {
        String script = "new Promise(done => { const end = Date.now() + " + Running.PATIENCE.toMillis() / 2
                + "; const holds = () => { try { return " + condition + "; } catch { return false; } };"
                + " const look = () => holds() ? done('') : Date.now() > end"
                + " ? done(document.body.innerText) : setTimeout(look, 10); look(); })";
        Map<?, ?> message = answer("Runtime.evaluate", evaluation(script));
        while (message.get("error") instanceof Map<?, ?> error
                && String.valueOf(error.get("message")).matches(GONE_ON)) {
            message = answer("Runtime.evaluate", evaluation(script));
        }
        if (!message.toString().contains("value=}")) {
            throw new AssertionError(
                    "in vain waited until " + condition + "; complaints: " + complaints + "; " + message);
        }
    }

    /** Clicks the element that a selector finds first; with a text the first one that has it. */
    void click(String selector, String text) {
        String find = "[...document.querySelectorAll(" + quoted(selector) + ")].find(each => each.textContent.includes("
                + quoted(text) + "))";
        until(find);
        value(find + ".click()");
    }

    void press(String key) {
        String event = "\"key\":\"" + key + "\",\"code\":\"" + key + "\",\"windowsVirtualKeyCode\":" + KEYS.get(key);
        call(
                "Input.dispatchKeyEvent",
                "\"type\":\"keyDown\"," + event + (key.equals("Enter") ? ",\"text\":\"\\r\"" : ""));
        call("Input.dispatchKeyEvent", "\"type\":\"keyUp\"," + event);
    }

    /** Types into what has the focus. */
    void type(String text) {
        call("Input.insertText", "\"text\":" + quoted(text));
    }

    /** Selects a file in the file input that has the focus. */
    void chooseFile(Path file) {
        Map<?, ?> input = (Map<?, ?>) call("Runtime.evaluate", "\"expression\":\"document.activeElement\"")
                .get("result");
        call(
                "DOM.setFileInputFiles",
                "\"objectId\":" + quoted(input.get("objectId").toString()) + ",\"files\":[" + quoted(file.toString())
                        + "]");
    }

    /** Saves downloads in a directory without asking. */
    void downloadTo(Path directory) {
        call("Browser.setDownloadBehavior", "\"behavior\":\"allow\",\"downloadPath\":" + quoted(directory.toString()));
    }

    /** Waits until the first element that a selector finds contains a text. */
    void awaitText(String selector, String text) {
        until("document.querySelector(" + quoted(selector) + ").textContent.includes(" + quoted(text) + ")");
    }

    /** Saves a screenshot in {@code target/console}. */
    void screenshot(String name) throws IOException {
        Path file = Path.of("target", "console", name + ".png");
        Files.createDirectories(file.getParent());
        Files.write(file, picture());
    }

    /** How large the window is, and whether its reader likes it dark. */
    void setViewport(int width, int height, boolean dark) {
        call(
                "Emulation.setDeviceMetricsOverride",
                "\"width\":" + width + ",\"height\":" + height + ",\"deviceScaleFactor\":1,\"mobile\":false");
        call(
                "Emulation.setEmulatedMedia",
                "\"features\":[{\"name\":\"prefers-color-scheme\",\"value\":\"" + (dark ? "dark" : "light") + "\"}]");
    }

    /** What the window shows, as PNG. */
    private byte[] picture() {
        Object data = call("Page.captureScreenshot", "").get("data");
        return Base64.getDecoder().decode(data.toString().getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() {
        page.abort();
        browser.close();
    }
}
