package io.zookit.config;

import io.zookit.config.Ensemble.Member;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.DeclaredKey;
import io.zookit.config.keys.DeclaredKey.NumberKey;
import io.zookit.config.keys.Effect;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.MonitoringKey;
import io.zookit.config.keys.SecurityKey;
import io.zookit.config.keys.Spelling;
import io.zookit.config.keys.StorageKey;
import io.zookit.config.keys.ValueForm;
import io.zookit.config.keys.ValueText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates the configuration as a whole, including constraints between keys. */
final class ConfigChecks {

    private static final long TTL_SERVER_ID_MAX = 254;

    private final Config config;
    private final List<Problem> problems;

    private ConfigChecks(Config config, List<Problem> problems) {
        this.config = config;
        this.problems = problems;
    }

    static void check(Config config, List<Problem> problems) {
        ConfigChecks checks = new ConfigChecks(config, problems);
        checks.checkTextValues();
        checks.checkDirectories();
        checks.checkPorts();
        checks.checkSessionTimeouts();
        checks.checkMinimumCounts();
        checks.warnAboutUnsafeSettings();
        checks.noteKeysThatZooKeeperIgnores();
        checks.checkRequiredSchemes();
        checks.checkAuditLogger();
        checks.checkRates();
        checks.checkEnsemble();
        checks.checkShadow();
    }

    /** Warns about text values that look like a syntax mistake. They are still used as written. */
    private void checkTextValues() {
        for (ConfigEntry entry : config.entries()) {
            Key key = KeyCatalogue.find(entry.key()).orElse(null);
            boolean used = key != null
                    && key.form().kind() == ValueForm.Kind.TEXT
                    && (key.effect() == Effect.SERVER || key.effect() == Effect.PLUGIN);
            if (used && !entry.isSecret() && !Ensemble.isMembership(entry.key())) {
                SyntaxHint.inValue(entry.value()).ifPresent(cause -> problems.add(Problem.warning(entry, cause)));
            }
        }
    }

    private void checkDirectories() {
        // In-memory storage needs no data directory.
        boolean inMemory = BasicKey.PLUGIN_STORAGE.text(config).orElse("").equals("memory");
        if (!BasicKey.DATA_DIR.isSet(config) && !inMemory) {
            problems.add(
                    Problem.error("dataDir is not set. Set dataDir=<path> to the directory for the server's data."));
        }
        for (DeclaredKey key : List.of(BasicKey.DATA_DIR, BasicKey.DATA_LOG_DIR)) {
            ConfigEntry entry = entryOf(key);
            if (entry == null) {
                continue;
            }
            if (entry.value().isEmpty() || path(entry.value()).isEmpty()) {
                problems.add(Problem.error(entry, noPath(entry.value())));
            } else if (isImplicitlyRelative(entry.value())
                    && SyntaxHint.inValue(entry.value()).isEmpty()) {
                problems.add(Problem.warning(
                        entry,
                        "is relative to the server's working directory. Use an absolute path, or ./" + entry.value()
                                + " if a relative path is intended."));
            }
        }
    }

    /** Returns whether a path is relative, and starts with neither a dot nor a Windows drive letter. */
    private static boolean isImplicitlyRelative(String path) {
        return !Path.of(path).isAbsolute() && !path.startsWith(".") && !path.matches("[A-Za-z]:.*");
    }

    /**
     * Returns the error message for text that is not a valid path. For non-ASCII text, the message gives the locale as
     * the cause: services often run in the C locale, in which the JVM does not support non-ASCII file names.
     */
    static String noPath(String text) {
        return text.chars().anyMatch(letter -> letter >= 0x80)
                ? "the locale of this process does not support non-ASCII file names. Start the server with"
                        + " LC_ALL=C.UTF-8, or rename the directory."
                : "expected a path.";
    }

    /** Converts text to a path, or returns empty if it is not a valid one. The path need not exist. */
    static Optional<Path> path(String text) {
        try {
            return Optional.of(Path.of(text));
        } catch (InvalidPathException noPath) {
            return Optional.empty();
        }
    }

    private void checkPorts() {
        config.clientContradiction().ifPresent(problems::add);
        ConfigEntry address = entryOf(BasicKey.CLIENT_PORT_ADDRESS);
        if (address != null && address.value().isEmpty()) {
            problems.add(Problem.warning(
                    address,
                    "is empty, so only clients on this machine can connect. Specify an address, or remove the line to"
                            + " listen on all interfaces."));
        }
        boolean hasPortInServerLines =
                (config.mode() == Mode.QUORUM || config.secureClientPort().isPresent())
                        && config.ensemble().members().values().stream()
                                .anyMatch(member -> !member.clients().isEmpty());
        checkSecurePort();
        boolean tlsOnly = config.secureClientPort().isPresent() && address == null;
        if (config.clientPort().isPresent() || tlsOnly || BasicKey.CLIENT_PORT.isSet(config)) {
            return;
        }
        // Without a myid file, any of the server lines may be this server's.
        boolean lacksOwnPort =
                config.ownLine().isPresent() && config.secureClientPort().isEmpty();
        if (address != null && !hasPortInServerLines) {
            problems.add(Problem.error(address, "has no port. Add clientPort=2181."));
        } else if (!hasPortInServerLines || lacksOwnPort) {
            String consequence = config.mode() == Mode.QUORUM
                    ? "this member serves no clients"
                    : "the server uses a free port of the loopback address";
            problems.add(Problem.warning("clientPort is not set: " + consequence + ". Add clientPort=2181."));
        }
    }

    private void checkSecurePort() {
        if (config.secureClientPort().isEmpty()) {
            config.entry(BasicKey.SECURE_CLIENT_PORT_ADDRESS.key())
                    .ifPresent(entry -> problems.add(Problem.error(entry, "has no port. Add secureClientPort=2281.")));
        } else if (config.secureClientPort().equals(config.clientPort())) {
            config.entry(BasicKey.SECURE_CLIENT_PORT.key())
                    .ifPresent(entry -> problems.add(Problem.error(
                            entry,
                            "is the plaintext client port. Choose another port, or remove the line and set"
                                    + " client.portUnification=true to accept both on one port.")));
        }
    }

    private void checkSessionTimeouts() {
        if (config.minSessionTimeoutMillis() > config.maxSessionTimeoutMillis()) {
            String where = config.entry(BasicKey.MIN_SESSION_TIMEOUT.key())
                    .or(() -> config.entry(BasicKey.MAX_SESSION_TIMEOUT.key()))
                    .or(() -> config.entry(BasicKey.TICK_TIME.key()))
                    .map(entry -> entry.shown() + ": ")
                    .orElse("");
            problems.add(Problem.error(where + "the minimum session timeout (" + config.minSessionTimeoutMillis()
                    + " ms) must not exceed the maximum (" + config.maxSessionTimeoutMillis()
                    + " ms). Change minSessionTimeout or maxSessionTimeout; the defaults are 2 and 20 ticks."));
        }
    }

    private void checkMinimumCounts() {
        warnBelow(StorageKey.SNAP_COUNT, Config.SNAP_COUNT_MIN);
        warnBelow(BasicKey.AUTOPURGE_SNAP_RETAIN_COUNT, Config.SNAP_RETAIN_COUNT_MIN);
    }

    private void warnBelow(DeclaredKey key, int minimum) {
        ConfigEntry entry = entryOf(key);
        if (entry != null && ValueText.number(entry.value()).orElse(minimum) < minimum) {
            problems.add(Problem.warning(entry, "is too low; " + minimum + " is used."));
        }
    }

    private @Nullable ConfigEntry entryOf(DeclaredKey key) {
        return config.entry(key.key()).orElse(null);
    }

    /**
     * Adds a note for each key that is set in the file but that Apache ZooKeeper accepts only as a system property.
     * Such a key takes effect only in Zookit, which matters when migrating or running a mixed ensemble.
     */
    private void noteKeysThatZooKeeperIgnores() {
        for (ConfigEntry entry : config.entries()) {
            Key key = KeyCatalogue.find(entry.key()).orElse(null);
            if (key != null
                    && key.spelling() == Spelling.BARE
                    && key.effect() == Effect.SERVER
                    && entry.origin() instanceof Origin.FileLine) {
                problems.add(Problem.note(
                        entry, "takes effect in Zookit; Apache ZooKeeper accepts it only as -D" + key.name() + "=..."));
            }
        }
    }

    /** Warns about valid settings that weaken security or durability. */
    private void warnAboutUnsafeSettings() {
        warnIf(
                SecurityKey.SKIP_ACL,
                "true",
                "NO ACL IS CHECKED. Every client that can connect may read, change and delete every znode. Remove the"
                        + " line unless this is intended.");
        warnIf(
                StorageKey.FORCE_SYNC,
                "false",
                "writes are acknowledged before they are on disk: a machine crash can lose them. Remove the line"
                        + " unless this is intended.");
    }

    private void warnIf(DeclaredKey key, String unsafeValue, String warning) {
        ConfigEntry entry = entryOf(key);
        if (entry != null && config.meaning(entry).equals(unsafeValue)) {
            problems.add(Problem.warning(entry, warning));
        }
    }

    private void checkAuditLogger() {
        ConfigEntry entry = entryOf(MonitoringKey.AUDIT_IMPL_CLASS);
        if (entry != null
                && !entry.value().equals(MonitoringKey.AUDIT_IMPL_CLASS.defaultValue())
                && MonitoringKey.AUDIT_ENABLE.flag(config)) {
            problems.add(Problem.warning(
                    entry,
                    "audit logger classes are not loaded. Audit events go to the logger with this name; configure that"
                            + " logger in logback.xml."));
        }
    }

    private void checkRates() {
        for (ConfigEntry entry : config.entries()) {
            boolean path = entry.key().startsWith(RateLine.PATHS);
            if ((path || entry.key().startsWith(RateLine.USERS))
                    && RateLine.parse(entry).isEmpty()) {
                problems.add(Problem.error(
                        entry,
                        "expected requests per second, at least 1, and "
                                + (path
                                        ? "a path, such as 500 /app."
                                        : "a user with its scheme, such as 100 digest:bob, or * for each user.")));
            }
        }
    }

    private void checkRequiredSchemes() {
        ConfigEntry required = entryOf(SecurityKey.ENFORCE_AUTH_ENABLED);
        if (required != null
                && config.flag(required.key())
                && config.requiredAuthSchemes().isEmpty()) {
            problems.add(Problem.error(
                    required, "requires an authentication scheme. Add enforce.auth.schemes=<scheme>,..."));
        }
        ConfigEntry digest = entryOf(SecurityKey.DIGEST_AUTH_ENABLED);
        if (digest != null
                && !SecurityKey.DIGEST_AUTH_ENABLED.flag(config)
                && config.requiredAuthSchemes().equals(Set.of("digest"))) {
            problems.add(
                    Problem.error(
                            digest,
                            "disables the only scheme that clients may authenticate with (enforce.auth.schemes). Remove one of the lines."));
        }
    }

    /** Splits a comma-separated list into its trimmed, non-empty elements. */
    static Set<String> words(String list) {
        return Arrays.stream(list.split(",", -1))
                .map(String::trim)
                .filter(word -> !word.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private void checkEnsemble() {
        Ensemble ensemble = config.ensemble();
        ConfigEntry type = entryOf(EnsembleKey.PEER_TYPE);
        if (type != null
                && !List.of("participant", "observer").contains(type.value().toLowerCase(Locale.ROOT))) {
            problems.add(Problem.error(type, "expected participant or observer."));
        }
        if (ensemble.members().isEmpty()) {
            if (!config.standaloneEnabled()) {
                config.entry(EnsembleKey.STANDALONE_ENABLED.key())
                        .ifPresent(
                                entry -> problems.add(
                                        Problem.error(
                                                entry,
                                                "a server with standalone mode disabled needs server.N entries. Add server.N=... or remove the line.")));
            }
            return;
        }
        checkTtlIds(ensemble);
        checkLowBytes(ensemble);
        int voters = ensemble.voterCount();
        boolean standalone = voters == 1 && config.standaloneEnabled();
        if (voters == 0 || (standalone && ensemble.members().size() > 1)) {
            ConfigEntry observer = ensemble.members().values().stream()
                    .filter(member -> member.role() == Ensemble.Role.OBSERVER)
                    .map(Member::entry)
                    .findFirst()
                    .orElseThrow();
            problems.add(Problem.error(observer, "an observer needs at least two voters. Add server.N entries."));
        }
        if (config.mode() == Mode.QUORUM) {
            refuseStandaloneConsensus();
            requireLimit(EnsembleKey.INIT_LIMIT, 10);
            requireLimit(EnsembleKey.SYNC_LIMIT, 5);
            if (voters > 0 && voters % 2 == 0) {
                problems.add(Problem.warning("the ensemble has " + voters
                        + " voters, which tolerates no more failures than " + (voters - 1) + ". Use an odd number."));
            }
        }
    }

    /** With that plugin, every member would accept writes independently of the others. */
    private void refuseStandaloneConsensus() {
        ConfigEntry consensus = entryOf(BasicKey.PLUGIN_CONSENSUS);
        if (consensus != null && consensus.value().equals(PluginDefaults.STANDALONE_CONSENSUS)) {
            problems.add(
                    Problem.error(
                            consensus,
                            "runs a standalone server, but the server.N entries form an ensemble. Remove the line or those entries."));
        }
    }

    /**
     * Rejects server ids above 254 if TTL znodes are enabled. A session id starts with the server id, and a session id
     * that starts with 255 would look like the owner value of a TTL znode.
     */
    private void checkTtlIds(Ensemble ensemble) {
        for (Member member : ensemble.members().values()) {
            if (config.extendedTypesEnabled() && member.id() > TTL_SERVER_ID_MAX && !isShadow(member)) {
                problems.add(Problem.error(
                        member.entry(),
                        "with extendedTypesEnabled=true a server id must be at most " + TTL_SERVER_ID_MAX
                                + ". Change the id here and in the myid file."));
            }
        }
    }

    /** Warns about server ids with the same lowest byte. A session id holds only the lowest byte of the server id. */
    private void checkLowBytes(Ensemble ensemble) {
        Map<Long, Long> owners = new HashMap<>();
        for (Member member : ensemble.members().values()) {
            Long other = owners.putIfAbsent(member.id() & 0xff, member.id());
            if (other != null) {
                problems.add(Problem.warning(
                        member.entry(),
                        "the ids " + other + " and " + member.id()
                                + " have the same lowest byte, so these members can issue the same"
                                + " session ids, and writes of local sessions fail. Use ids from 1 to 254."));
            }
        }
    }

    private void requireLimit(NumberKey limit, int suggested) {
        if (limit.number(config) == 0) {
            String key = limit.key();
            problems.add(
                    Problem.error(key + " is not set, and an ensemble needs it. Set " + key + "=" + suggested + "."));
        }
    }

    private boolean isShadow(Member member) {
        return EnsembleKey.SHADOW_ENABLED.flag(config) && config.serverId().orElse(member.id()) == member.id();
    }

    /**
     * Requires that a shadow is the observer with the highest id. A shadow has no election port, and only the server with the higher id keeps a
     * connection that it has opened.
     */
    private void checkShadow() {
        ConfigEntry entry = entryOf(EnsembleKey.SHADOW_ENABLED);
        if (entry == null || !config.flag(entry.key())) {
            return;
        }
        boolean valid = config.ensemble().members().values().stream()
                .max(Comparator.comparingLong(Member::id))
                .filter(last -> last.role() == Ensemble.Role.OBSERVER && isShadow(last))
                .isPresent();
        if (!valid) {
            problems.add(Problem.error(
                    entry, "a shadow needs an observer entry with the highest id. Create the file with zkShadow.sh."));
        }
    }
}
