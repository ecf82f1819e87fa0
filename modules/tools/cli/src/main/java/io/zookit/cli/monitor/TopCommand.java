package io.zookit.cli.monitor;

import io.zookit.cli.common.Converters;
import io.zookit.cli.common.EnsembleAccess;
import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.QuerySession;
import io.zookit.cli.common.ToolException;
import io.zookit.client.SecureSockets;
import io.zookit.config.Config;
import io.zookit.config.ToolTarget;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.health.LoadQueries;
import io.zookit.json.JsonReader;
import io.zookit.memberstatus.ProbeException;
import io.zookit.memberstatus.SrvrResponse;
import io.zookit.wire.Endpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.HttpsURLConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Shows the paths, clients and users that cause the most load in an ensemble, or on one server. */
@Command(
        name = "top",
        description = {
            "Show the subtrees, paths, sessions and users that cause the most load.",
            EnsembleCommand.PERMISSION_HELP
                    + " Without credentials, reports on the local server through its admin port."
        })
public final class TopCommand extends QueryCommand {
    /** Set by zkTool.sh if standard output is a terminal. */
    private static final String SCREEN_PROPERTY = "zookit.screen";

    private static final String SECURE = "https://";
    private static final String EMPTY_SCREEN = "\u001b[H\u001b[2J";
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int ANSWER_BYTES_MAX = 16 << 20;
    private static final int COUNT_MAX = LoadQueries.COUNT_MAX;

    @Option(names = "--all", description = "Also rank by bytes, watches, children and data size, and rank addresses.")
    private boolean all;

    /** The client addresses, or one admin port. */
    private String server = "";

    @Option(
            names = "--count",
            paramLabel = "N",
            defaultValue = "10",
            description = "The number of entries in each list, at most 100.")
    private int count = 10;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            converter = Converters.Seconds.class,
            description = "Refresh at this interval.")
    private int seconds;

    @Option(
            names = "--commands",
            paramLabel = "PATH",
            defaultValue = "/commands",
            description = "The URL path of the admin commands (admin.commandURL).")
    private String commands = "/commands";

    private String clientPortProblem = "";
    private int rounds;

    @Override
    public Integer call() throws InterruptedException {
        if (count < 1 || count > COUNT_MAX || seconds < 0) {
            throw invalid("--count must be from 1 to " + COUNT_MAX + ", --every at least 1");
        }
        Optional<String> named = serverOptions().named(context().properties());
        server = named.or(this::localAdminPort).orElse("");
        if (!server.isEmpty() && (named.isEmpty() || !isClientAddress())) {
            return repeat(this::printAdminPort);
        }
        EnsembleAccess ensemble = access();
        server = named.orElse(ensemble.servers().get(0).toString());
        while (true) {
            int roundsBefore = rounds;
            try (QuerySession session = QuerySession.open(ensemble)) {
                return repeat(() -> print(
                        new LoadQueries(session).top(count),
                        result -> List.of(text(result.map()).stripTrailing())));
            } catch (ToolException lost) {
                if (rounds == roundsBefore) {
                    throw lost;
                }
                inform(lost.getMessage() + " Connecting again.");
            }
        }
    }

    /** Returns the admin port of the local server, if the user has no credentials for its client port. */
    private Optional<String> localAdminPort() {
        if (serverOptions().hasCredentials(context().properties())) {
            return Optional.empty();
        }
        Config config = ToolTarget.scriptsConfig(context().properties(), this::inform)
                .orElseGet(() -> Config.builder().build());
        return MonitoringKey.ADMIN_ENABLE_SERVER.flag(config) ? Optional.of(adminAddress(config)) : Optional.empty();
    }

    /** Returns the address at which this machine reaches the admin server of a configuration. */
    static String adminAddress(Config config) {
        String host = config.adminHost();
        if (host.isEmpty() || new Endpoint(host, 0).isWildcard()) {
            host = "localhost";
        }
        DeclaredKey port = MonitoringKey.ADMIN_SERVER_PORT;
        return (MonitoringKey.ADMIN_FORCE_HTTPS.flag(config) ? SECURE : "")
                + (host.contains(":") ? "[" + host + "]" : host)
                + ":" + port.text(config).orElse(port.defaultValue());
    }

    private boolean isClientAddress() {
        if (server.startsWith(SECURE)) {
            return false;
        }
        EnsembleAccess ensemble = access();
        clientPortProblem = "no valid response; it may require TLS (--cert, --key, --cacert)";
        try {
            return ensemble.servers().size() > 1
                    || new SrvrResponse(ensemble.srvr(ensemble.servers().get(0))).isValid();
        } catch (ProbeException failure) {
            clientPortProblem = String.valueOf(failure.getMessage());
            return false;
        }
    }

    /** Prints the rankings once, and returns the exit code. */
    private interface Round {
        int print() throws InterruptedException;
    }

    private int repeat(Round round) throws InterruptedException {
        while (true) {
            int exitCode = round.print();
            rounds++;
            // checkError flushes, and detects that the reader of a pipe has exited.
            if (out().checkError() || seconds == 0) {
                return exitCode;
            }
            TimeUnit.SECONDS.sleep(seconds);
            out().print(redraws() || printsJson() ? "" : "\n");
        }
    }

    private boolean redraws() {
        return context().properties().containsKey(SCREEN_PROPERTY) && seconds > 0;
    }

    private String text(Map<?, ?> rankings) {
        return (redraws() ? EMPTY_SCREEN : "") + TopText.of(server, rankings, all);
    }

    private int printAdminPort() {
        String answer = fetch();
        if (printsJson()) {
            out().println(answer);
            out().flush();
        }
        // Throws if the response reports an error, so that the exit code shows it even with --json.
        Map<?, ?> fields = read(answer);
        out().print(printsJson() ? "" : text(fields));
        return ExitCodes.NORMAL;
    }

    private String fetch() {
        URL page;
        try {
            String place = server.startsWith(SECURE) ? server : "http://" + server;
            page = URI.create(place + commands + "/top?count=" + count).toURL();
        } catch (MalformedURLException | IllegalArgumentException wrong) {
            throw invalid(server + " is no HOST:PORT: " + wrong.getMessage());
        }
        try {
            HttpURLConnection connection = (HttpURLConnection) page.openConnection();
            if (connection instanceof HttpsURLConnection secure) {
                protect(secure);
            }
            connection.setConnectTimeout(TIMEOUT_MILLIS);
            connection.setReadTimeout(TIMEOUT_MILLIS);
            boolean answered = connection.getResponseCode() < HttpURLConnection.HTTP_BAD_REQUEST;
            try (InputStream body = answered ? connection.getInputStream() : connection.getErrorStream()) {
                return body == null ? "" : new String(body.readNBytes(ANSWER_BYTES_MAX), StandardCharsets.UTF_8);
            }
        } catch (IOException silent) {
            String asClientPort = clientPortProblem.isEmpty()
                    ? ""
                    : "As a client address, " + server + " failed: " + clientPortProblem + "." + System.lineSeparator();
            throw new ToolException(asClientPort + page + " does not respond (" + reason(silent)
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

    private void protect(HttpsURLConnection connection) {
        try {
            SecureSockets sockets = SecureSockets.of(clientProperties());
            connection.setSSLSocketFactory(sockets);
            if (!sockets.checksNames()) {
                connection.setHostnameVerifier((host, session) -> true);
            }
        } catch (IllegalArgumentException wrong) {
            throw invalid(String.valueOf(wrong.getMessage()));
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
