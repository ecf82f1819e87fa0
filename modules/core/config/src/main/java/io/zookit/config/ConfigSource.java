package io.zookit.config;

import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.NetworkKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The input of a {@link Config}, from a command line, a text or an embedding application.
 *
 * @param written the entries, before the system properties are merged into them
 * @param problems the problems of reading the input
 * @param complete whether the input could be read. If not, errors about missing keys would only obscure the cause
 * @param embedded the entries of an embedded server, without the id from {@code myid}; empty for any other input
 */
record ConfigSource(
        List<ConfigEntry> written,
        Map<String, String> systemProperties,
        List<Problem> problems,
        boolean complete,
        List<ConfigEntry> embedded) {
    private static final List<DeclaredKey> ARGUMENTS =
            List.of(BasicKey.CLIENT_PORT, BasicKey.DATA_DIR, BasicKey.TICK_TIME, NetworkKey.MAX_CLIENT_CNXNS);

    ConfigSource {
        systemProperties = Map.copyOf(systemProperties);
    }

    /** See {@link Config#read}. */
    static ConfigSource ofArguments(List<String> arguments, Map<String, String> systemProperties) {
        if (arguments.size() == 1) {
            return ofFile(arguments.get(0), systemProperties);
        }
        if (arguments.isEmpty() || arguments.size() > ARGUMENTS.size()) {
            return unreadable(
                    "expected <zoo.cfg> or <port> <dataDir> [tickTime] [maxClientCnxns], got " + arguments.size()
                            + " arguments.",
                    systemProperties);
        }
        List<ConfigEntry> written = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            written.add(new ConfigEntry(ARGUMENTS.get(i).key(), arguments.get(i).trim(), new Origin.Argument(i + 1)));
        }
        return new ConfigSource(written, systemProperties, List.of(), true, List.of());
    }

    private static ConfigSource ofFile(String name, Map<String, String> systemProperties) {
        Path file = ConfigChecks.path(name).orElse(null);
        if (file == null) {
            return unreadable(name + ": " + ConfigChecks.noPath(name), systemProperties);
        }
        List<Problem> problems = new ArrayList<>();
        Optional<List<ConfigEntry>> read = ConfigFile.read(file, problems);
        List<ConfigEntry> written = new ArrayList<>(read.orElse(List.of()));
        written.add(new ConfigEntry(
                BasicKey.CONFIG_FILE.key(), file.toAbsolutePath().toString(), new Origin.Argument(1)));
        MyidFile.read(written).ifPresent(written::add);
        return new ConfigSource(written, systemProperties, problems, read.isPresent(), List.of());
    }

    private static ConfigSource unreadable(String error, Map<String, String> systemProperties) {
        return new ConfigSource(List.of(), systemProperties, List.of(Problem.error(error)), false, List.of());
    }

    /** Returns the input of an embedded server, which uses any free port unless an entry names one. */
    static ConfigSource ofApplication(Collection<ConfigEntry> entries, Map<String, String> systemProperties) {
        List<ConfigEntry> written = new ArrayList<>(entries);
        if (written.stream().noneMatch(ConfigSource::namesClientPort)) {
            written.add(new ConfigEntry(BasicKey.CLIENT_PORT.key(), "0", new Origin.Default()));
        }
        return new ConfigSource(written, systemProperties, List.of(), true, written);
    }

    private static boolean namesClientPort(ConfigEntry entry) {
        return BasicKey.CLIENT_PORT.matches(entry.key())
                || BasicKey.SECURE_CLIENT_PORT.matches(entry.key())
                || (EnsembleKey.SERVER.matches(entry.key()) && entry.value().contains(";"));
    }

    boolean isEmbedded() {
        return !embedded.isEmpty();
    }

    /** Returns a copy whose default entry persists when an embedded member's id is read again. */
    ConfigSource withDefault(ConfigEntry entry) {
        return isEmbedded()
                ? withEmbedded(
                        Stream.concat(embedded.stream(), Stream.of(entry)).toList())
                : this;
    }

    ConfigSource withEmbedded(List<ConfigEntry> entries) {
        return new ConfigSource(written, systemProperties, problems, complete, entries);
    }

    /**
     * Reads a member's {@code myid} file, and returns the input with that id. Returns empty if the id of the
     * configuration remains.
     *
     * @param config a configuration from this input
     * @param missing receives the reason if the file has no valid id
     */
    Optional<ConfigSource> withIdFromFile(Config config, Consumer<Problem> missing) {
        DeclaredKey idKey = BasicKey.CONFIG_SERVER_ID;
        // An application may write or change myid after it has built the configuration.
        boolean idMayChange = isEmbedded()
                && embedded.stream().noneMatch(entry -> idKey.matches(entry.key()))
                && !systemProperties.containsKey("zookeeper." + idKey.key());
        if (config.mode() != Mode.QUORUM || (config.serverId().isPresent() && !idMayChange)) {
            return Optional.empty();
        }
        Optional<ConfigEntry> id = MyidFile.read(config.myidFile(), missing);
        if (id.isEmpty() || id.equals(config.entry(idKey.key()))) {
            return Optional.empty();
        }
        List<ConfigEntry> entries = new ArrayList<>(isEmbedded() ? embedded : config.entries());
        entries.add(id.get());
        // The entries do not show the errors of reading a file.
        List<Problem> errors = isEmbedded()
                ? List.of()
                : config.problems().stream().filter(Problem::isError).toList();
        return Optional.of(new ConfigSource(entries, systemProperties, errors, errors.isEmpty(), embedded));
    }
}
