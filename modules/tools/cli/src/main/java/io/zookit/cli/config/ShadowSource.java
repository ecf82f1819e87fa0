package io.zookit.cli.config;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.client.SecureSockets;
import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.memberstatus.EnsembleConfig;
import io.zookit.memberstatus.FourLetterClient;
import io.zookit.model.Escapes;
import io.zookit.wire.ElectionGreeting;
import io.zookit.wire.ElectionNotification;
import io.zookit.wire.Endpoint;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.ServerLine;
import io.zookit.wire.WireFormatException;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;

/**
 * The configuration of the ensemble that a shadow observes. Reading it opens no session.
 *
 * @param entries the keys and their values
 * @param propertyNames the name of the system property for each key that was set as one
 * @param complete whether the keys come from a {@code zoo.cfg}; a running server reveals only a few
 */
record ShadowSource(Map<String, String> entries, Map<String, String> propertyNames, boolean complete) {
    private static final int TIMEOUT_MILLIS = 10_000;
    /** Above the id of every member, so that the member keeps the connection and does not count the notification. */
    private static final long INQUIRER_ID = Long.MAX_VALUE - 1;

    /** @param source a file, {@code HOST:CLIENT_PORT} or {@code HOST:QUORUM_PORT:ELECTION_PORT} */
    static ShadowSource read(String source, Map<String, String> properties) {
        if (Files.exists(Path.of(source))) {
            return ofFile(source, properties);
        }
        if (!source.matches("[^/]+:[0-9]+")) {
            throw new ToolException(
                    source + " is not an existing file, HOST:CLIENT_PORT or HOST:QUORUM_PORT:ELECTION_PORT.",
                    ExitCodes.INVALID);
        }
        try {
            if (source.matches("[^,]+:[0-9]+:[0-9]+")) {
                Endpoint server = ServerLine.parse(1, source).electionAddress();
                return ofResponse(inquire(server), server, properties);
            }
            Endpoint server = Endpoint.parseAll(source).get(0);
            boolean secure = Boolean.parseBoolean(properties.get("zookeeper.client.secure"));
            return ofResponse(
                    FourLetterClient.send(
                            server.host(), server.port(), "conf", secure ? SecureSockets.of(properties) : null),
                    server,
                    properties);
        } catch (IOException | WireFormatException | MembershipFormatException | IllegalArgumentException failure) {
            throw new ToolException(
                    "Cannot read the membership from " + source + ": " + failure
                            + ". If that port requires TLS or SASL, specify a member's zoo.cfg.",
                    ExitCodes.INVALID);
        }
    }

    private static ShadowSource ofFile(String file, Map<String, String> properties) {
        Config config = Config.read(List.of(file), properties);
        if (config.ensemble().members().isEmpty() || config.mode() != Mode.QUORUM) {
            List<String> errors = Problem.errorsOf(config.problems());
            throw new ToolException(
                    errors.isEmpty()
                            ? file
                                    + " describes a standalone server, which accepts no shadow. Start Zookit on a copy of its data instead."
                            : String.join("\n", errors),
                    ExitCodes.INVALID);
        }
        Map<String, String> entries = entries(config);
        // The member's myid file is readable only on its own machine.
        config.serverId().ifPresent(id -> replaceWildcards(entries, "127.0.0.1"));
        long id = config.serverId().orElseGet(() -> guessServerId(config));
        entries.put(BasicKey.CONFIG_SERVER_ID.key(), Long.toString(id));
        Map<String, String> propertyNames = new LinkedHashMap<>();
        for (ConfigEntry entry : config.entries()) {
            if (entry.origin() instanceof Origin.SystemProperty property) {
                propertyNames.put(entry.key(), property.name());
            }
        }
        return new ShadowSource(entries, propertyNames, true);
    }

    /** Returns the id of the member with the configured client address, or else the lowest id. */
    private static long guessServerId(Config config) {
        return config.ensemble().members().values().stream()
                .filter(member -> member.clients().stream()
                        .anyMatch(client -> client.port() == config.clientPort().orElse(0)
                                && config.clientPortAddress()
                                        .map(client.host()::equals)
                                        .orElse(true)))
                .map(Ensemble.Member::id)
                .findFirst()
                .orElse(Collections.min(config.ensemble().members().keySet()));
    }

    private static ShadowSource ofResponse(String text, Endpoint server, Map<String, String> properties) {
        EnsembleConfig membership = EnsembleConfig.parse(text)
                .orElseThrow(() -> new ToolException(
                        server + " has not reported a membership (\""
                                + Escapes.controls(text.lines().findFirst().orElse(""))
                                + "\"). Specify a member's zoo.cfg, or its address from a server.N entry, such as "
                                + server.bracketedHost() + ":2888:3888. A standalone server accepts no shadow.",
                        ExitCodes.INVALID));
        List<String> lines = new ArrayList<>(List.of(
                "tickTime=2000", "initLimit=10", "syncLimit=5", "reconfigEnabled=" + (membership.version() != 0)));
        text.lines()
                .filter(line -> line.matches("(tickTime|initLimit|syncLimit)=[0-9]+"))
                .forEach(lines::add);
        lines.addAll(membership.lines());
        if (membership.servers().values().stream()
                .anyMatch(line -> line.addresses().size() > 1)) {
            lines.add("multiAddress.enabled=true");
        }
        // The extended types require server ids below 255.
        if (membership.servers().lastKey() < 255) {
            lines.add("extendedTypesEnabled=true");
        }
        Map<String, String> entries = entries(Config.parse(server.toString(), String.join("\n", lines), properties));
        replaceWildcards(entries, server.bracketedHost());
        return new ShadowSource(entries, Map.of(), false);
    }

    private static Map<String, String> entries(Config config) {
        Map<String, String> entries = new LinkedHashMap<>();
        config.entries().forEach(entry -> entries.put(entry.key(), entry.value()));
        entries.keySet()
                .removeAll(List.of(BasicKey.CONFIG_FILE.key(), EnsembleKey.DYNAMIC_CONFIG_FILE.key(), "version"));
        return entries;
    }

    /** Replaces the wildcard addresses in the server lines with a host. A member may have a wildcard address in its own server line. */
    private static void replaceWildcards(Map<String, String> entries, String host) {
        entries.replaceAll((key, value) -> EnsembleKey.SERVER.matches(key)
                ? value.replaceFirst("^(0\\.0\\.0\\.0|\\[[0:]+])", Matcher.quoteReplacement(host))
                : value);
    }

    /** Returns the membership that a member includes in its response to a non-voter. */
    private static String inquire(Endpoint server) throws IOException {
        JuteWriter notification = new JuteWriter(64);
        ElectionNotification.inquiry(0).write(notification);
        JuteWriter request = new JuteWriter(64);
        new ElectionGreeting(0, INQUIRER_ID, List.of()).write(request);
        request.writeBuffer(notification.toByteArray());
        try (Socket socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(server.host(), server.port()), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(request.toByteArray());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int length = in.readInt();
            if (length < 0 || length > ElectionNotification.FRAME_BYTES_MAX) {
                throw new IOException("the response is not an election message");
            }
            byte[] config = ElectionNotification.read(new JuteReader(ByteBuffer.wrap(in.readNBytes(length))))
                    .config();
            return config == null ? "" : new String(config, StandardCharsets.UTF_8);
        }
    }
}
