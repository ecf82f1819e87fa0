package io.zookit.cli.config;

import static io.zookit.server.distribution.PluginConfig.text;

import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.ToolException;
import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.server.data.ShadowRecord;
import io.zookit.storagehost.StorageSelection;
import io.zookit.wire.Endpoint;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The directory of a shadow: its configuration, a copy of the ensemble's, and its data. */
record ShadowDirectory(Path path) {
    /** The keys that a shadow needs to reach the ensemble and to enforce its ACLs and policies. Ports, directories and skipACL are not among them. */
    private static final Pattern INHERITED = Pattern.compile(
            "(server|group|weight)\\.[0-9]+|tickTime|initLimit|syncLimit|cnxTimeout|reconfigEnabled|observerMasterPort"
                    + "|plugin\\.authorization|authorization\\..*"
                    + "|multiAddress\\.enabled|jute\\.maxbuffer|extendedTypesEnabled|sslQuorum|fips-mode|sessionRequireClientSASLAuth|superUser.*"
                    + "|(ssl\\.quorum|quorum\\.auth|kerberos|sasl|security|java\\.security|enforce\\.auth|(Digest|SASL)AuthenticationProvider)\\..*");

    /** The keys of plugins that could use the data, the ports or the monitoring of a member. */
    private static final Pattern EXTERNAL = Pattern.compile("(plugin\\.)?(storage|consensus|metrics|management).*");

    private static final Pattern CLIENT_TLS = Pattern.compile("(ssl|X509AuthenticationProvider)\\..*");

    private static final long ID_MARGIN = 1L << 30;

    Path configuration() {
        return path.resolve("zoo.cfg");
    }

    private Path productionKeys() {
        return path.resolve("production.cfg");
    }

    private Path productionProperties() {
        return path.resolve("production.properties");
    }

    /** Reads the copy of a member's configuration and system properties, which exists only if the source was a file. */
    Optional<Config> readProduction() throws IOException {
        if (Files.notExists(productionKeys())) {
            return Optional.empty();
        }
        Properties stored = new Properties();
        if (Files.exists(productionProperties())) {
            stored.load(new ByteArrayInputStream(Files.readAllBytes(productionProperties())));
        }
        Map<String, String> properties = new LinkedHashMap<>();
        stored.stringPropertyNames().forEach(name -> properties.put(name, stored.getProperty(name)));
        return Optional.of(Config.parse(
                "production.cfg", Files.readString(productionKeys(), StandardCharsets.ISO_8859_1), properties));
    }

    /** Reads the shadow's configuration, and refuses that of any other server. */
    Config read(Map<String, String> properties) {
        Config config = Config.read(List.of(configuration().toString()), properties);
        if (!EnsembleKey.SHADOW_ENABLED.flag(config)) {
            throw invalid(path + " is not the directory of a shadow. Specify another one with --dir.");
        }
        return config;
    }

    /**
     * Writes the configuration. An existing shadow of the same ensemble keeps its id and its data.
     *
     * @param plugins the plugin lines of the distribution, which the member's lines override
     * @param hasMapdb whether the distribution has the default storage
     */
    void create(
            ShadowSource source,
            Map<String, String> plugins,
            boolean hasMapdb,
            int port,
            int adminPort,
            Map<String, String> overrides)
            throws IOException {
        Map<String, String> entries = new LinkedHashMap<>(source.entries());
        plugins.forEach(entries::putIfAbsent);
        overrides.forEach((key, value) -> {
            if (INHERITED.matcher(key).matches() || BasicKey.PLUGIN_STORAGE.matches(key)) {
                entries.put(key, value);
            }
        });
        Config ensemble = Config.parse("zoo.cfg", text(entries), Map.of());
        requireReachable(ensemble);
        long id = previousId(ensemble).orElseGet(() -> newId(ensemble));
        boolean secure = ensemble.secureClientPort().isPresent()
                && (ensemble.clientPort().isEmpty()
                        || ensemble.requiredAuthSchemes().contains("x509"));
        // Codecs keep the copy encrypted. The member's storage below them may name its data in a setting, so its
        // settings are not inherited.
        List<String> codecs = StorageSelection.codecs(ensemble);
        Predicate<String> isKept = key -> INHERITED.matcher(key).matches()
                || (plugins.containsKey(key) && !EXTERNAL.matcher(key).matches())
                || (secure && CLIENT_TLS.matcher(key).matches())
                || codecs.stream().anyMatch(codec -> key.startsWith("storage." + codec + "."));
        entries.keySet().removeIf(isKept.negate());
        if (!hasMapdb) {
            entries.put(BasicKey.PLUGIN_STORAGE.key(), StorageSelection.name(ensemble));
        } else if (!codecs.isEmpty()) {
            // Keep the codecs of CODEC+...+STORAGE, and replace the storage.
            entries.put(
                    BasicKey.PLUGIN_STORAGE.key(),
                    StorageSelection.name(ensemble).replaceFirst("[^+]*$", "mapdb"));
        }
        entries.put(secure ? BasicKey.SECURE_CLIENT_PORT.key() : BasicKey.CLIENT_PORT.key(), Integer.toString(port));
        entries.put(
                secure ? BasicKey.SECURE_CLIENT_PORT_ADDRESS.key() : BasicKey.CLIENT_PORT_ADDRESS.key(), "127.0.0.1");
        entries.put(MonitoringKey.ADMIN_SERVER_PORT.key(), Integer.toString(adminPort));
        entries.put(BasicKey.FOUR_LETTER_WHITELIST.key(), "srvr,ruok,mntr");
        entries.put(BasicKey.AUTOPURGE_PURGE_INTERVAL.key(), "1");
        entries.put(MonitoringKey.ADMIN_RESTORE_ENABLED.key(), "false");
        entries.putAll(overrides);
        Map<String, String> fixed = new TreeMap<>(Map.of(
                BasicKey.DATA_DIR.key(),
                path.resolve("data").toString(),
                EnsembleKey.SHADOW_ENABLED.key(),
                "true",
                EnsembleKey.STANDALONE_ENABLED.key(),
                "false",
                BasicKey.CONFIG_SERVER_ID.key(),
                Long.toString(id),
                "server." + id,
                "shadow.invalid:1:2:observer"));
        if (!Collections.disjoint(fixed.keySet(), overrides.keySet())) {
            throw invalid("--set cannot change " + String.join(", ", fixed.keySet()) + ".");
        }
        entries.putAll(fixed);
        Files.createDirectories(path);
        if (Files.getFileAttributeView(path, PosixFileAttributeView.class) != null) {
            // The directory holds passwords, and the data of protected znodes.
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        }
        Files.writeString(configuration(), text(entries));
        writeProduction(source, overrides);
    }

    /** Writes the files that {@link #readProduction} reads, or deletes them if the source was not a file. */
    private void writeProduction(ShadowSource source, Map<String, String> overrides) throws IOException {
        if (source.complete()) {
            // The report is about the members, so only their corrected addresses apply.
            Map<String, String> members = new LinkedHashMap<>(source.entries());
            members.replaceAll(
                    (key, value) -> EnsembleKey.SERVER.matches(key) ? overrides.getOrDefault(key, value) : value);
            Map<String, String> properties = new LinkedHashMap<>();
            source.propertyNames().forEach((key, name) -> properties.put(name, members.getOrDefault(key, "")));
            members.keySet().removeAll(source.propertyNames().keySet());
            Files.writeString(productionKeys(), text(members));
            Files.writeString(productionProperties(), text(properties));
        } else {
            Files.deleteIfExists(productionKeys());
            Files.deleteIfExists(productionProperties());
        }
    }

    private static void requireReachable(Config ensemble) {
        for (Ensemble.Member member : ensemble.ensemble().members().values()) {
            Ensemble.Address address = member.addresses().get(0);
            if (new Endpoint(address.host(), address.quorumPort()).isWildcard()) {
                throw invalid("server." + member.id() + " has a wildcard address. Add --set server." + member.id()
                        + "=HOST:" + address.quorumPort() + ":" + address.electionPort());
            }
        }
    }

    private OptionalLong previousId(Config ensemble) throws IOException {
        try (Stream<Path> files = Files.exists(path) ? Files.list(path) : Stream.empty()) {
            if (files.allMatch(file -> file.endsWith("lost+found"))) {
                return OptionalLong.empty();
            }
        }
        Config previous = read(Map.of());
        if (ShadowRecord.read(previous.dataDir()).sinceMillis() != 0
                && Collections.disjoint(addresses(previous), addresses(ensemble))) {
            throw invalid(path + " holds the shadow of another ensemble. Specify another directory with --dir.");
        }
        return previous.serverId();
    }

    private static List<Ensemble.Address> addresses(Config config) {
        return config.ensemble().members().values().stream()
                .flatMap(member -> member.addresses().stream())
                .toList();
    }

    /** Returns an id far above those of the members. Its low byte, with which session ids begin, is not in use either. */
    private static long newId(Config ensemble) {
        Set<Long> ids = ensemble.ensemble().members().keySet();
        long lowByte = LongStream.iterate(127, low -> low > 0, low -> low - 1)
                .filter(low -> ids.stream().noneMatch(id -> (id & 0xff) == low))
                .findFirst()
                .orElse(128);
        return ((Collections.max(ids) + ID_MARGIN + new SecureRandom().nextLong(ID_MARGIN)) & ~0xffL) | lowByte;
    }

    private static ToolException invalid(String message) {
        return new ToolException(message, ExitCodes.INVALID);
    }
}
