package io.zookit.config;

import io.zookit.wire.Endpoint;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * How a command-line tool reaches the server of a configuration file on the same machine. Not part of the public API.
 *
 * @param server the client address of that server
 * @param members the client addresses of all members, as far as the file shows them
 * @param properties the tool's client properties. For a TLS port they enable TLS, with the server's stores unless the user has given any
 */
public record ToolTarget(Endpoint server, List<Endpoint> members, Map<String, String> properties) {
    /** The environment variable that names the servers if no option does. It takes precedence over the file. */
    public static final String VARIABLE = "ZK_SERVER";

    /** The system property in which the scripts pass the configuration file. */
    public static final String CONFIG_PROPERTY = "zookit.config";

    private static final String SECURE = "zookeeper.client.secure";
    private static final String CLIENT_KEYS = "zookeeper.ssl.";
    private static final String SERVER_KEYS = "ssl.";
    private static final Endpoint DEFAULT = new Endpoint("localhost", 2181);

    /**
     * Returns the target of the scripts' configuration file, or {@code localhost:2181} if there is none that this user can read.
     *
     * @throws IllegalArgumentException if its directory does not exist, or the file names no client port
     */
    public static ToolTarget ofScripts(Map<String, String> properties, Consumer<String> warnings) {
        Config config = scriptsConfig(properties, warnings).orElse(null);
        if (config == null) {
            return new ToolTarget(DEFAULT, List.of(DEFAULT), properties);
        }
        // Without a readable myid, the ports in the server lines still lead to the members.
        return of(config, properties)
                .or(() -> config.ensemble().members().keySet().stream()
                        .flatMap(id -> of(config, id, properties).stream())
                        .findFirst()
                        .map(first -> new ToolTarget(first.members().get(0), first.members(), first.properties())))
                .orElseThrow(() -> new IllegalArgumentException(
                        properties.get(CONFIG_PROPERTY) + " has no client port. Specify the ensemble with --server"));
    }

    /** Reads the scripts' configuration file, as {@link #ofScripts} does. */
    public static Optional<Config> scriptsConfig(Map<String, String> properties, Consumer<String> warnings) {
        String name = properties.get(CONFIG_PROPERTY);
        if (name == null) {
            return Optional.empty();
        }
        Path file = Path.of(name).toAbsolutePath();
        Path directory = file.resolveSibling("");
        if (Files.isReadable(file)) {
            return Optional.of(Config.read(List.of(name), properties));
        } else if (Files.notExists(directory) || Files.isRegularFile(directory)) {
            throw new IllegalArgumentException(
                    directory + " is not a directory. Correct --config, or specify the ensemble with --server");
        } else if (!Files.notExists(file)) {
            warnings.accept("Warning: " + name + " cannot be read, so the default address is used.");
        }
        return Optional.empty();
    }

    /** Returns the target of a configuration, unless it has no client port. The TLS port is used if the properties enable TLS, or if there is no other. */
    public static Optional<ToolTarget> of(Config config, Map<String, String> properties) {
        return of(config, config.serverId().orElse(0), properties);
    }

    private static Optional<ToolTarget> of(Config config, long id, Map<String, String> properties) {
        Ensemble.ClientAddress plain = config.clientAddress(id);
        Optional<Ensemble.Member> own =
                Optional.ofNullable(config.ensemble().members().get(id));
        int plainPort = plain.port();
        int securePort = config.secureClientPort()
                .orElse(own.flatMap(member -> member.secureClients().stream().findFirst())
                        .map(Ensemble.ClientAddress::port)
                        .orElse(0));
        if (securePort != 0 && (plainPort == 0 || isSecure(properties))) {
            // A member's certificate names the host of its server line, and rarely localhost.
            String host = config.secureClientPortAddress()
                    .or(() -> own.flatMap(member ->
                            ClientListener.specific(member.addresses().get(0).host())))
                    .orElse(DEFAULT.host());
            return Optional.of(new ToolTarget(
                    new Endpoint(host, securePort),
                    members(config, id, true, securePort),
                    withTls(config, properties)));
        }
        String host = ClientListener.specific(plain.host()).orElse(DEFAULT.host());
        return plainPort == 0
                ? Optional.empty()
                : Optional.of(new ToolTarget(
                        new Endpoint(host, plainPort), members(config, id, false, plainPort), properties));
    }

    /**
     * Returns the client addresses of the members. A server line without a port of the wanted kind implies the same port on every member, apart from
     * {@link #portOffset}.
     */
    private static List<Endpoint> members(Config config, long id, boolean secure, int ownPort) {
        return config.ensemble().members().values().stream()
                .map(member -> endpointOf(config, id, member, secure, ownPort))
                .distinct()
                .toList();
    }

    private static Endpoint endpointOf(Config config, long id, Ensemble.Member member, boolean secure, int ownPort) {
        // Without a plaintext port, the ordinary client address of a server line names the TLS port.
        boolean linesNameTlsPorts = secure && config.clientPort().isEmpty();
        List<Ensemble.ClientAddress> listed = new ArrayList<>(secure ? member.secureClients() : member.clients());
        if (linesNameTlsPorts) {
            listed.addAll(member.clients());
        }
        String host = member.addresses().get(0).host();
        int impliedPort = ownPort + (linesNameTlsPorts ? portOffset(config, id, member) : 0);
        return listed.stream()
                .findFirst()
                .map(line -> new Endpoint(ClientListener.specific(line.host()).orElse(host), line.port()))
                .orElse(new Endpoint(host, impliedPort));
    }

    /** Members at one address cannot share a TLS port. Theirs are assumed to count up like their quorum ports, as {@code zkSetup.sh} assigns them. */
    private static int portOffset(Config config, long id, Ensemble.Member other) {
        Ensemble.Member own = config.ensemble().members().getOrDefault(id, other);
        int offset =
                other.addresses().get(0).quorumPort() - own.addresses().get(0).quorumPort();
        try {
            return offset != 0 && offset == other.id() - id && resolve(own).equals(resolve(other)) ? offset : 0;
        } catch (UnknownHostException reportedWhenConnecting) {
            return 0;
        }
    }

    private static InetAddress resolve(Ensemble.Member member) throws UnknownHostException {
        return InetAddress.getByName(member.addresses().get(0).host());
    }

    private static Map<String, String> withTls(Config config, Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(properties);
        all.put(SECURE, "true");
        if (!hasTlsSettings(properties)) {
            for (ConfigEntry entry : config.entries()) {
                if (entry.key().startsWith(SERVER_KEYS)) {
                    all.put(CLIENT_KEYS + entry.key().substring(SERVER_KEYS.length()), entry.value());
                }
            }
        }
        return all;
    }

    /** Returns whether client properties have stores or other TLS settings of their own. */
    public static boolean hasTlsSettings(Map<String, String> properties) {
        return properties.keySet().stream()
                .anyMatch(name -> name.startsWith(CLIENT_KEYS) && !name.startsWith(CLIENT_KEYS + "quorum."));
    }

    private static boolean isSecure(Map<String, String> properties) {
        return Boolean.parseBoolean(properties.getOrDefault(SECURE, "").strip());
    }

    /** Returns whether the connection uses TLS. */
    public boolean isSecure() {
        return isSecure(properties);
    }

    /** Returns the connect string of all members, or of the server if it is standalone. */
    public String allServers() {
        return members.size() < 2
                ? server.toString()
                : members.stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }
}
