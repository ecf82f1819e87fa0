package io.zookit.cli;

import io.zookit.client.SecureSockets;
import io.zookit.wire.JsonReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Shows the paths, clients and users that cause the most load on a running server. */
@Command(
        name = "top",
        description =
                "Show the paths, clients and users with the most requests, bytes, watches, children and data of a running server.",
        mixinStandardHelpOptions = true)
final class TopCommand implements Callable<Integer> {
    /** Set by zkTool.sh if standard output is a terminal. */
    private static final String SCREEN_PROPERTY = "zookit.screen";

    private static final String SECURE = "https://";
    private static final String EMPTY_SCREEN = "\u001b[H\u001b[2J";
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final int COUNT_MAX = 100;

    @ParentCommand
    private @Nullable Main main;

    @Spec
    private @Nullable CommandSpec spec;

    @Parameters(
            index = "0",
            paramLabel = "[https://]HOST:PORT",
            description = "The port for admin commands (admin.serverPort), by default localhost:8080.",
            defaultValue = "localhost:8080")
    private String server = "";

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "10",
            description = "The number of entries in each list, at most 100.")
    private int count = 10;

    @Option(names = "--every", paramLabel = "SECONDS", description = "Refresh at this interval, in seconds.")
    private int seconds;

    @Option(names = "--json", description = "Print the raw JSON response.")
    private boolean json;

    @Option(
            names = "--commands",
            paramLabel = "PATH",
            defaultValue = "/commands",
            description = "The URL path of the admin commands (admin.commandURL).")
    private String commands = "/commands";

    @Override
    public Integer call() throws InterruptedException {
        CommandSpec line = Console.require(spec);
        if (count < 1 || count > COUNT_MAX || seconds < 0) {
            throw new ParameterException(
                    line.commandLine(), "--count must be from 1 to " + COUNT_MAX + ", --every at least 1");
        }
        boolean screen = Console.require(main).properties().containsKey(SCREEN_PROPERTY) && !json && seconds > 0;
        PrintWriter out = line.commandLine().getOut();
        while (true) {
            String answer = fetch(line);
            if (json) {
                out.println(answer);
                out.flush();
            }
            // Throws if the response reports an error, so that the exit code shows it even with --json.
            Map<?, ?> fields = read(answer);
            if (!json) {
                out.print((screen ? EMPTY_SCREEN : "") + TopText.of(server, fields));
                out.flush();
            }
            if (seconds == 0) {
                return Main.EXIT_NORMAL;
            }
            TimeUnit.SECONDS.sleep(seconds);
            out.print(screen || json ? "" : "\n");
        }
    }

    private String fetch(CommandSpec line) {
        URL page;
        try {
            String place = server.startsWith(SECURE) ? server : "http://" + server;
            page = new URL(place + commands + "/top?count=" + count);
        } catch (MalformedURLException wrong) {
            throw new ParameterException(line.commandLine(), server + " is no HOST:PORT: " + wrong.getMessage());
        }
        try {
            HttpURLConnection connection = (HttpURLConnection) page.openConnection();
            if (connection instanceof HttpsURLConnection secure) {
                protect(secure, line);
            }
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            boolean answered = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream body = answered ? connection.getInputStream() : connection.getErrorStream()) {
                return body == null ? "" : new String(body.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
            }
        } catch (IOException silent) {
            throw new ToolException(page + " does not respond (" + reason(silent)
                    + "). The admin commands use a separate port (admin.serverPort, default 8080), which is reachable only"
                    + " from the server's machine unless admin.serverAddress is set. "
                    + (server.startsWith(SECURE)
                            ? "TLS requires admin.portUnification or admin.forceHttps."
                            : "If admin.forceHttps is enabled, use " + SECURE + server + "."));
        }
    }

    /**
     * Describes a failed request. Uses the TLS classes only for HTTPS, because the TLS module may be absent when HTTPS
     * is not used.
     */
    private String reason(IOException silent) {
        return server.startsWith(SECURE) ? SecureSockets.reason(silent) : String.valueOf(silent.getMessage());
    }

    private void protect(HttpsURLConnection connection, CommandSpec line) {
        try {
            SecureSockets sockets = SecureSockets.of(Console.require(main).properties());
            connection.setSSLSocketFactory(sockets);
            if (!sockets.checksNames()) {
                connection.setHostnameVerifier((host, session) -> true);
            }
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(line.commandLine(), String.valueOf(wrong.getMessage()));
        }
    }

    private Map<?, ?> read(String answer) {
        Object value;
        try {
            value = JsonReader.read(answer);
        } catch (IllegalArgumentException noJson) {
            value = null;
        }
        if (!(value instanceof Map<?, ?> fields)) {
            throw new ToolException(server + " serves no admin commands at that URL");
        }
        if (fields.get("error") != null) {
            throw new ToolException(server + ": " + fields.get("error"));
        }
        return fields;
    }
}
