package io.zookit.gateway;

import io.zookit.client.ClientOptions;
import io.zookit.client.SecureSockets;
import io.zookit.client.TokenFile;
import io.zookit.config.Config;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.NetworkKey;
import io.zookit.relay.RelayOptions;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.wire.Endpoint;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * The validated command line and configuration file. Immutable.
 *
 * @param address the host on which the gateway listens for clients
 * @param config the settings of the listeners and the plugins
 * @param memberTls the TLS settings for member connections, or {@code null} for plaintext
 * @param portUnification whether the plaintext port also accepts TLS
 * @param privateCertificate whether the gateway has a certificate that its clients must not benefit from
 * @param tokenFile the token that loopback clients get, or {@code null} for none
 */
record GatewayOptions(
        List<Endpoint> servers,
        String address,
        Config config,
        @Nullable SecureSockets memberTls,
        boolean portUnification,
        boolean privateCertificate,
        @Nullable TokenFile tokenFile,
        boolean allowPlainProxy,
        boolean discovery,
        int connectionsMax,
        RelayOptions relay) {
    private static final int PORT_MAX = 65_535;

    // The measured heap of an idle session with both of its connections, and what TLS adds on each side.
    private static final int SESSION_BYTES = 5_000;
    private static final int CLIENT_TLS_BYTES = 9_000;
    private static final int MEMBER_TLS_BYTES = 6_000;

    static CommandSpec specification() {
        CommandSpec spec = CommandSpec.create().name("zkGateway.sh");
        spec.usageMessage()
                .sortOptions(false)
                .description("Keeps clients connected while members restart or fail.", "See docs/operate/gateway.md.");
        Stream.of(
                        option("--servers", "HOST:PORT,...", String.class, "Client addresses of members.")
                                .required(true),
                        option("--port", "PORT", int.class, "Plaintext port (2181; none with secureClientPort)."),
                        option("--address", "HOST", String.class, "Address to listen on (127.0.0.1)."),
                        option("--metrics-port", "PORT", int.class, "HTTP port for /metrics, /livez and /readyz."),
                        option("--config", "FILE", Path.class, "Properties file with TLS and metrics settings."),
                        option("--max-connections", "N", int.class, "Limit on client connections (10000)."),
                        option(
                                "--silence-millis",
                                "N",
                                int.class,
                                "Silence after which a member counts as frozen (" + RelayOptions.DEFAULT.silenceMillis()
                                        + ")."),
                        OptionSpec.builder("--share-certificate")
                                .description("Give loopback clients without a certificate that of the gateway."),
                        option(
                                TokenFile.OPTION,
                                "FILE",
                                String.class,
                                "File with a token, which is read again when it changes."),
                        option("--token-scheme", "SCHEME", String.class, "Authentication scheme of that token (jwt)."),
                        OptionSpec.builder("--share-token")
                                .description("Authenticate loopback clients without a certificate with that token."),
                        OptionSpec.builder("--allow-plain-proxy")
                                .description(
                                        "Also use servers without gateway support, which see the gateway's identity."),
                        OptionSpec.builder("--no-discovery")
                                .description("Connect sessions only to the listed servers."),
                        OptionSpec.builder("-h", "--help").usageHelp(true).description("Show this help."))
                .forEach(option -> spec.addOption(
                        option.arity(option.paramLabel() == null ? "0" : "1").build()));
        return spec;
    }

    private static OptionSpec.Builder option(String name, String label, Class<?> type, String description) {
        return OptionSpec.builder(name).paramLabel(label).type(type).description(description);
    }

    /** @throws IllegalArgumentException if an option or the file is invalid; the message names the cause */
    static GatewayOptions of(ParseResult parsed) {
        String servers = parsed.matchedOptionValue("--servers", "");
        require(!servers.contains("/"), "--servers takes no chroot. Put it into the clients' connect string.");
        GatewayFile file = parsed.hasMatchedOption("--config")
                ? GatewayFile.read(parsed.matchedOptionValue("--config", Path.of("")))
                : GatewayFile.NONE;
        boolean hasCertificate =
                file.has("zookeeper.ssl.keyStore.location") || file.has("zookeeper.ssl.client.keyStore.location");
        boolean sharesCertificate = parsed.hasMatchedOption("--share-certificate");
        require(hasCertificate || !sharesCertificate, "--share-certificate needs zookeeper.ssl.keyStore.location.");
        RelayOptions defaults = RelayOptions.DEFAULT;
        int silenceMillis =
                number(parsed, "--silence-millis", defaults.silenceMillis(), RelayOptions.SILENCE_MILLIS_MIN, 60_000);
        return new GatewayOptions(
                Endpoint.parseAll(servers),
                parsed.matchedOptionValue("--address", "127.0.0.1"),
                config(parsed, file),
                file.memberTls(),
                file.isTrue(NetworkKey.CLIENT_PORT_UNIFICATION.key()),
                hasCertificate && !sharesCertificate,
                tokenFile(parsed),
                parsed.hasMatchedOption("--allow-plain-proxy"),
                !parsed.hasMatchedOption("--no-discovery"),
                number(parsed, "--max-connections", 10_000, 1, 1_000_000),
                new RelayOptions(silenceMillis / 4, silenceMillis, defaults.retainedBytesMax()));
    }

    private static @Nullable TokenFile tokenFile(ParseResult parsed) {
        String file = parsed.matchedOptionValue(TokenFile.OPTION, "");
        if (!parsed.hasMatchedOption("--share-token")) {
            require(
                    !parsed.hasMatchedOption(TokenFile.OPTION) && !parsed.hasMatchedOption("--token-scheme"),
                    "--token-file and --token-scheme need --share-token, which gives every loopback client that identity.");
            return null;
        }
        require(!file.isEmpty(), "--share-token needs --token-file.");
        require(
                !parsed.hasMatchedOption("--allow-plain-proxy"),
                "--share-token excludes --allow-plain-proxy, because a plain proxy cannot add a token.");
        Map<String, String> properties = new HashMap<>(Map.of(ClientOptions.TOKEN_FILE, file));
        if (parsed.hasMatchedOption("--token-scheme")) {
            properties.put(ClientOptions.TOKEN_SCHEME, parsed.matchedOptionValue("--token-scheme", ""));
        }
        return TokenFile.of(properties).orElseThrow();
    }

    private static Config config(ParseResult parsed, GatewayFile file) {
        // No storage is loaded, but any other choice would require a data directory.
        Config.Builder config = Config.builder()
                .set(BasicKey.PLUGIN_STORAGE.key(), "memory")
                .set("transport.netty.threads", 1)
                // Some clients read only after they have sent. FrameBudget limits their requests.
                .set("transport.netty.writeHighBytes", 1 << 30)
                .set("metrics.jmx.enabled", false);
        file.listenerEntries().forEach(config::set);
        if (parsed.hasMatchedOption("--port") || !file.has(BasicKey.SECURE_CLIENT_PORT.key())) {
            config.set(BasicKey.CLIENT_PORT.key(), number(parsed, "--port", 2181, 0, PORT_MAX));
        }
        if (parsed.hasMatchedOption("--metrics-port")) {
            config.set(
                    MonitoringKey.METRICS_PROVIDER_HTTP_PORT.key(), number(parsed, "--metrics-port", 0, 1, PORT_MAX));
        }
        if (parsed.hasMatchedOption("--metrics-port")
                || file.has(MonitoringKey.METRICS_PROVIDER_HTTP_PORT.key())
                || file.has(MonitoringKey.METRICS_PROVIDER_HTTPS_PORT.key())) {
            config.set(BasicKey.PLUGIN_METRICS.key(), "prometheus");
        }
        return config.build();
    }

    private static int number(ParseResult parsed, String option, int defaultValue, int min, int max) {
        int value = parsed.matchedOptionValue(option, defaultValue);
        require(value >= min && value <= max, option + ": expected a number from " + min + " to " + max + ".");
        return value;
    }

    private static void require(boolean valid, String message) {
        if (!valid) {
            throw new IllegalArgumentException(message);
        }
    }

    /** Returns whether a client's identity must be forwarded, because the gateway's own identity would differ from it. */
    boolean mustForward(PeerFacts client) {
        return privateCertificate || !mayShare(client);
    }

    /** Returns the estimated heap of a client's session. On a port that accepts TLS, it assumes TLS. */
    int connectionBytes(PeerFacts client) {
        boolean tls = portUnification
                || config.secureClientPort().orElse(-1) == client.localAddress().getPort();
        return SESSION_BYTES + (tls ? CLIENT_TLS_BYTES : 0) + (memberTls == null ? 0 : MEMBER_TLS_BYTES);
    }

    /** Returns whether a client gets the gateway's token. */
    boolean sharesToken(PeerFacts client) {
        return tokenFile != null && mayShare(client);
    }

    private static boolean mayShare(PeerFacts client) {
        return client.certificates().isEmpty()
                && client.remoteAddress().getAddress().isLoopbackAddress();
    }
}
