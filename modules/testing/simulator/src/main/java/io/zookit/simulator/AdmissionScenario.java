package io.zookit.simulator;

import io.zookit.model.Acl;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.Txn;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.StoredDataView;
import io.zookit.simulator.storage.StoredTxn;
import io.zookit.simulator.world.CrashMode;
import io.zookit.simulator.world.RandomStream;
import io.zookit.wire.AdmissionState;
import io.zookit.wire.JuteReader;
import io.zookit.wire.StoredValue;
import io.zookit.wire.TxnCodec;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;

/** Decides from the committed history when the members must refuse the {@link Stranger} (I44), and checks that they start to do so (L29). */
final class AdmissionScenario {
    private static final int CREDENTIALS_PERCENT = 25;
    private static final int STRANGER_PERCENT = 75;

    private final World world;
    private final Stranger stranger;
    private int examinedTxns;
    private long firstProtectedZxid = Long.MAX_VALUE;
    private long upgradeZxid;
    private boolean started;

    AdmissionScenario(World world) {
        this.world = world;
        stranger = new Stranger(world, this);
    }

    /** Returns the value of {@code quorum.verifyMembers}. The operator turns it off for a member that can never give a proof. */
    static boolean verifiesMembers(SimulationOptions options) {
        return options.has(Feature.SESSION_SECRET) && Failovers.areAllSupervised(options);
    }

    /** Returns whether the client ports require credentials, which protects the data from the beginning. */
    static boolean requiresCredentials(SimulationOptions options) {
        return verifiesMembers(options) && options.choice("credentials").percent(CREDENTIALS_PERCENT);
    }

    static boolean hasStranger(SimulationOptions options) {
        return verifiesMembers(options) && options.choice("stranger").percent(STRANGER_PERCENT);
    }

    Stranger stranger() {
        return stranger;
    }

    void start() {
        if (hasStranger(world.options)) {
            stranger.start();
        }
    }

    /** Returns whether the rule must have started: with the first session of a new ensemble, and otherwise once all members have stored that. */
    boolean hasStarted() {
        if (!started) {
            started = isNewEnsemble()
                    ? !world.checkers.history().txns().isEmpty()
                    : world.servers.stream().allMatch(AdmissionScenario::hasDurableStart);
            if (SecretScenario.kind(world.options) == SecretScenario.Kind.UPGRADE) {
                // No member knows of an ACL that was set and removed again under an earlier release.
                examinedTxns = world.checkers.history().txns().size();
                upgradeZxid = world.checkers.history().lastZxid();
            }
        }
        return started;
    }

    private boolean isNewEnsemble() {
        SecretScenario.Kind kind = SecretScenario.kind(world.options);
        return kind == SecretScenario.Kind.NEW_ENSEMBLE || kind == SecretScenario.Kind.LATE_MEMBER;
    }

    private static boolean hasDurableStart(SimulatedServer server) {
        return hasStart(server.storage()) && hasStart(server.afterCrash(CrashMode.LOSES_ALL, new RandomStream(0)));
    }

    private static boolean hasStart(StoredDataView data) {
        return AdmissionState.parse(data.value(StoredValue.ADMISSION.key())).started();
    }

    private static boolean hasProtectedZnode(ServerProcess process) {
        return process.replica().state().tree().acls().stream().anyMatch(AdmissionScenario::hidesData);
    }

    private static boolean hidesData(List<Acl> acl) {
        return acl.stream()
                .noneMatch(entry -> entry.id().equals(Id.ANYONE) && (entry.permissions() & Permissions.READ) != 0);
    }

    /** Returns whether a server has protected data, or leads a new ensemble that will. */
    boolean mustRefuse(ServerProcess process, boolean claimsToProve) {
        long lastZxid = process.node().lastZxid();
        if (requiresCredentials(world.options)) {
            return lastZxid == 0 ? claimsToProve && isNewEnsemble() : hasStarted();
        }
        return hasStarted() && (hasProtectedZnode(process) || process.replica().reportedZxid() >= firstProtectedZxid());
    }

    /** Returns whether a transaction must not reach a stranger, whenever that has joined. */
    boolean isProtected(long zxid, byte[] record) {
        return hasStarted()
                && (requiresCredentials(world.options)
                        || (zxid > upgradeZxid && protects(record))
                        || (zxid > firstProtectedZxid()
                                && world.checkers.history().contains(zxid)));
    }

    private long firstProtectedZxid() {
        List<StoredTxn> txns = world.checkers.history().txns();
        for (; examinedTxns < txns.size() && firstProtectedZxid == Long.MAX_VALUE; examinedTxns++) {
            StoredTxn txn = txns.get(examinedTxns);
            firstProtectedZxid = protects(txn.record()) ? txn.zxid() : Long.MAX_VALUE;
        }
        return firstProtectedZxid;
    }

    private static boolean protects(byte[] record) {
        Txn txn = TxnCodec.read(JuteReader.of(record)).txn();
        return (txn instanceof Txn.Multi multi ? multi.parts() : List.of(txn))
                .stream()
                        .anyMatch(part -> (part instanceof Txn.SetAcl set && hidesData(set.acl()))
                                || (part instanceof Txn.Create create && hidesData(create.acl())));
    }

    /** Checks that a member may demand proofs from all servers. */
    void demandsProofs(SimulatedServer server) {
        // Servers that have lost their data start a new ensemble.
        if (world.secrets.hasLegacyMember() && !world.majorityLost) {
            throw server.breaks("L29", "demands proofs during an upgrade");
        }
    }

    /** Checks a membership that a server activates. */
    void activated(SimulatedServer server, Membership membership) {
        if (membership.text().contains(Stranger.HOST)) {
            throw server.breaks("I44", "adopts the membership in a forged vote");
        }
    }

    /** Checks L29, once all servers serve. */
    void check(BiPredicate<BooleanSupplier, Long> runUntil, long microsMax) {
        if (!verifiesMembers(world.options) || !world.secrets.allHaveDefaults()) {
            return;
        }
        boolean protectsData =
                requiresCredentials(world.options) || (hasStarted() && firstProtectedZxid() != Long.MAX_VALUE);
        BooleanSupplier holds = () -> world.servers.stream()
                .map(SimulatedServer::process)
                .allMatch(process -> process == null
                        || !process.replica().isServing()
                        || (hasStart(process.storage())
                                && (process.node().verifiesMembers()
                                        || !(protectsData || hasProtectedZnode(process)))));
        if (!runUntil.test(holds, microsMax)) {
            throw new Violation("L29", "some member admits servers without a proof");
        }
    }
}
