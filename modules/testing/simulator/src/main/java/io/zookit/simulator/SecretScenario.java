package io.zookit.simulator;

import io.zookit.model.Txn;
import io.zookit.model.Zxid;
import io.zookit.pipeline.member.secret.StoredSecret;
import io.zookit.session.EnsemblePasswords;
import io.zookit.session.EnsembleSecret;
import io.zookit.session.SecretCoordinator;
import io.zookit.session.SecretUse;
import io.zookit.session.SessionIds;
import io.zookit.session.SessionPasswords;
import io.zookit.simulator.SimulationOptions.Fault;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.Endpoint;
import io.zookit.simulator.world.RandomStream;
import io.zookit.simulator.world.SimulatedConnection;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.JuteReader;
import io.zookit.wire.TxnCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/**
 * Lets the members generate and distribute a session secret, and remembers the passwords that clients have received. A client that has only a
 * session's id keeps trying to resume it (I42). Emulated ZooKeeper members and members of an earlier release have only public passwords.
 */
final class SecretScenario {
    /** The number of the client that has no password. */
    static final int INTRUDER = 101;

    private static final long STABLE_MILLIS = 300;
    private static final long INTRUSION_MICROS_MAX = 200_000;
    private static final long RESTART_MICROS_MAX = 600_000;
    private static final long DOWN_MICROS_MAX = 50_000;
    private static final long LATE_MICROS_MAX = 1_500_000;
    private static final long CRASH_MICROS_MAX = 20_000;
    private static final int CRASH_PERCENT = 60;
    private static final int RETURN_PERCENT = 15;
    private static final int TIMEOUT_MILLIS = 1_000;

    /** What the operator does during the faults, with rolling restarts. */
    enum Kind {
        /** Nothing. */
        NEW_ENSEMBLE,
        /** Starts one member late, and crashes members while they store the first key. */
        LATE_MEMBER,
        /** Upgrades from a release without a generated secret. */
        UPGRADE,
        /** Sets {@code session.secretUse=accept}, and sometimes removes it again. */
        ROLLBACK
    }

    private final SessionPasswords compatible = SessionPasswords.compatible();
    private final World world;
    private final RandomStream random;
    private final Kind kind;
    private final Map<Long, byte[]> received = new HashMap<>();

    /** By server id, the passwords of the latest process. */
    private final Map<Long, SessionPasswords> members = new TreeMap<>();

    /** The legacy members that had not joined when a new ensemble generated its key. Only they may be unable to verify a password. */
    private final Set<Long> lateLegacyMembers = new TreeSet<>();

    /** Whether the operator's change applies to the next processes. */
    private boolean changed;

    SecretScenario(World world) {
        this.world = world;
        random = world.random.named("secret");
        kind = kind(world.options);
    }

    static Kind kind(SimulationOptions options) {
        Kind drawn = options.choice("secret kind").of(List.of(Kind.values()));
        // A server that a reconfiguration has removed still serves simulated clients, but delays no switch.
        return drawn == Kind.UPGRADE && options.faults().contains(Fault.RECONFIG) ? Kind.NEW_ENSEMBLE : drawn;
    }

    /** Returns whether a run has the feature, and no member that lacks it for good. */
    static boolean isOnAllMembers(World world) {
        return world.options.has(Feature.SESSION_SECRET) && Failovers.areAllSupervised(world);
    }

    /** Returns the passwords for a new process. */
    SessionPasswords passwordsOf(SimulatedServer server, ValueStore values) {
        SessionPasswords passwords = compatible;
        if (isCapable(server) && (kind != Kind.UPGRADE || changed)) {
            SecretUse use = kind == Kind.ROLLBACK && changed ? SecretUse.ACCEPT : SecretUse.GENERATED;
            SecretCoordinator coordinator = new SecretCoordinator(STABLE_MILLIS, this::generateKey);
            passwords = new EnsemblePasswords(use, null, StoredSecret.read(values), coordinator);
        }
        members.put(server.id(), passwords);
        return passwords;
    }

    private boolean isCapable(SimulatedServer server) {
        return world.options.has(Feature.SESSION_SECRET) && Failovers.isSupervised(world.options, server.id());
    }

    private byte[] generateKey() {
        world.trace(0, "generates a secret", 0, 0);
        if (world.checkers.history().txns().isEmpty() || world.majorityLost) {
            members.keySet().stream()
                    .filter(id -> members.get(id) == compatible)
                    .forEach(lateLegacyMembers::add);
        }
        if (kind == Kind.LATE_MEMBER) {
            world.servers.stream()
                    .filter(_ -> random.percent(CRASH_PERCENT))
                    .forEach(server -> world.agenda.in(random.between(1, CRASH_MICROS_MAX), () -> {
                        world.trace(server.id(), "crashes while founding", 0, 0);
                        restart(server, random.of(List.of(CrashMode.values())), DOWN_MICROS_MAX);
                    }));
        }
        byte[] key = new byte[EnsembleSecret.KEY_BYTES];
        new Random(random.any()).nextBytes(key);
        return key;
    }

    /** Returns the password with which a client resumes a session. */
    byte[] passwordOf(int client, long sessionId) {
        return client == INTRUDER
                ? compatible.password(sessionId)
                : received.getOrDefault(sessionId, compatible.password(sessionId));
    }

    /** Returns whether a server may refuse the password that the client of a session has received. */
    boolean mayRefuse(long serverId, long sessionId) {
        return lateLegacyMembers.contains(serverId) && !compatible.matches(sessionId, passwordOf(0, sessionId));
    }

    /** Returns whether a client must reconnect to receive its public password, because a rollback has retired the secret. */
    boolean mustReconnect(long sessionId) {
        // The applications of the real client keep their passwords to themselves.
        boolean hasSecretPassword = received.containsKey(sessionId)
                ? !compatible.matches(sessionId, passwordOf(0, sessionId))
                : SessionIds.tagOf(sessionId) != SessionIds.NO_TAG;
        return hasSecretPassword
                && members.values().stream()
                        .map(each -> each instanceof EnsemblePasswords passwords ? passwords.secret() : null)
                        .anyMatch(secret -> secret != null && secret.stage() == EnsembleSecret.Stage.RETIRED);
    }

    /** Records the password in a connect response, and checks that every member but the late ones can verify it. */
    void passwordIssued(long sessionId, byte[] password) {
        byte[] previous = received.put(sessionId, password);
        if (compatible.matches(sessionId, password)) {
            if (previous != null && !compatible.matches(sessionId, previous)) {
                world.trace(0, "public password restored", sessionId, 0);
            }
        } else if (sessionId != 0) {
            world.trace(0, "secret password " + kind, sessionId, 0);
            List<Long> unable = members.keySet().stream()
                    .filter(id -> members.get(id) == compatible)
                    .toList();
            if (!unable.isEmpty()) {
                world.trace(0, "late legacy member", sessionId, 0);
            }
            if (!lateLegacyMembers.containsAll(unable)
                    && !world.options.faults().contains(Fault.RECONFIG)) {
                throw new Violation(
                        "I42", "session " + Zxid.text(sessionId) + " has a password that a member cannot verify");
            }
        }
    }

    /** Returns whether some member runs an earlier release. */
    boolean hasLegacyMember() {
        return members.containsValue(compatible);
    }

    void start() {
        if (world.options.has(Feature.SESSION_SECRET)) {
            world.again(() -> random.between(1, INTRUSION_MICROS_MAX), () -> world.healed, this::intrude);
            if (kind == Kind.LATE_MEMBER) {
                SimulatedServer late = world.servers.stream()
                        .filter(server -> !isCapable(server))
                        .findFirst()
                        .orElse(random.of(world.servers));
                restart(late, CrashMode.KEEPS_ALL, LATE_MICROS_MAX);
            } else if (kind != Kind.NEW_ENSEMBLE) {
                world.again(() -> random.between(1, RESTART_MICROS_MAX), () -> world.healed, this::restartNext);
            }
        }
    }

    private void restartNext() {
        SimulatedServer next = world.servers.stream()
                .filter(server -> isCapable(server) && hasChange(server) != changed)
                .findFirst()
                .orElse(null);
        if (next == null) {
            boolean returns = kind == Kind.ROLLBACK && random.percent(RETURN_PERCENT);
            // An upgrade before the first session would start a new ensemble, which refuses the members that are left.
            boolean mayChange =
                    kind != Kind.UPGRADE || !world.checkers.history().txns().isEmpty();
            changed = changed ? !returns : random.coin() && mayChange;
        } else {
            restart(next, CrashMode.KEEPS_ALL, DOWN_MICROS_MAX);
        }
    }

    private void restart(SimulatedServer server, CrashMode mode, long downMicrosMax) {
        if (server.isUp() && !world.healed) {
            server.crash(mode);
            world.agenda.in(random.between(1, downMicrosMax), server::start);
        }
    }

    private boolean hasChange(SimulatedServer server) {
        return members.get(server.id()) instanceof EnsemblePasswords passwords
                && (kind == Kind.UPGRADE || passwords.use() == SecretUse.ACCEPT);
    }

    /** Tries to resume a protected session with its public password. */
    private void intrude() {
        SimulatedServer server = random.of(world.servers);
        ServerProcess process = server.process();
        List<Long> targets = server.sessions().stream()
                .filter(id -> SessionIds.tagOf(id) != SessionIds.NO_TAG)
                .toList();
        if (process == null || targets.isEmpty() || kind == Kind.ROLLBACK || !isOnAllMembers(world)) {
            return;
        }
        long sessionId = random.of(targets);
        SimulatedConnection<ClientFrame> connection =
                world.network.connect(world.options.servers() + world.options.clients(), server.machine());
        connection.setDialerEndpoint(new Endpoint<>() {
            @Override
            public void received(ClientFrame frame) {
                if (frame instanceof ClientFrame.Connected response && response.sessionId() != 0) {
                    throw server.breaks("I42", "accepts the public password of session " + Zxid.text(sessionId));
                }
                world.trace(server.id(), "refuses a public password", sessionId, 0);
            }

            @Override
            public void closed() {
                // A member may also leave the request to the others.
            }
        });
        process.enter(() -> process.replica().accept(INTRUDER, connection));
        connection.send(true, new ClientFrame.Connect(sessionId, 0, TIMEOUT_MILLIS));
    }

    /** Checks that the passwords follow the configuration, once all servers serve and agree on it (L27). */
    void check(BiPredicate<BooleanSupplier, Long> runUntil, long microsMax) {
        if (!isOnAllMembers(world)) {
            return;
        }
        checkFirstSession();
        if (!runUntil.test(() -> !allUse(SecretUse.GENERATED) || allProtectNewSessions(), microsMax)) {
            throw new Violation("L27", "some member does not protect new sessions: " + secrets());
        }
        if (!runUntil.test(() -> !allUse(SecretUse.ACCEPT) || allPasswordsArePublic(), microsMax)) {
            throw new Violation("L27", "some client still has a secret password: " + secrets());
        }
    }

    private void checkFirstSession() {
        if (kind == Kind.NEW_ENSEMBLE || kind == Kind.LATE_MEMBER) {
            world.checkers.history().txns().stream()
                    .map(stored -> TxnCodec.read(JuteReader.of(stored.record())))
                    .filter(logged -> logged.txn() instanceof Txn.CreateSession)
                    .map(logged -> logged.header().sessionId())
                    .findFirst()
                    .filter(id -> SessionIds.tagOf(id) == SessionIds.NO_TAG)
                    .ifPresent(id -> {
                        throw new Violation("I42", "the first session, " + Zxid.text(id) + ", is not protected");
                    });
        }
    }

    /** Returns whether all servers serve, and have the default configuration. */
    boolean allHaveDefaults() {
        return allUse(SecretUse.GENERATED);
    }

    /** Returns whether a server has another key than a second one, or none. */
    boolean lacksKeyOf(SimulatedServer server, SimulatedServer other) {
        return keyOf(server).isEmpty() || !keyOf(server).equals(keyOf(other));
    }

    private String keyOf(SimulatedServer server) {
        EnsembleSecret secret =
                members.get(server.id()) instanceof EnsemblePasswords passwords ? passwords.secret() : null;
        return secret == null ? "" : secret.key();
    }

    private boolean allUse(SecretUse use) {
        return world.servers.stream()
                        .map(SimulatedServer::process)
                        .allMatch(each -> each != null && each.replica().isServing())
                && members.values().stream()
                        .allMatch(each -> each instanceof EnsemblePasswords passwords && passwords.use() == use);
    }

    private boolean allProtectNewSessions() {
        return members.values().stream().allMatch(passwords -> passwords.newTag() != SessionIds.NO_TAG);
    }

    private boolean allPasswordsArePublic() {
        return world.servers.stream()
                .flatMap(server -> server.sessions().stream())
                .allMatch(id -> compatible.matches(id, passwordOf(0, id)));
    }

    private List<String> secrets() {
        return members.values().stream()
                .map(each ->
                        each instanceof EnsemblePasswords passwords ? String.valueOf(passwords.secret()) : "legacy")
                .toList();
    }
}
