package io.zookit.simulator.explore;

import io.zookit.model.Zxid;
import io.zookit.simulator.check.Violation;
import io.zookit.simulator.storage.StoredTxn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The invariants of the {@code check} package, adapted to the abstract disks of a {@link ModelEnsemble}.
 *
 * <p>Labels such as I1 name the invariants in the module's {@code INVARIANTS.md}.
 */
final class ModelInvariants {
    private final ModelEnsemble world;
    private final List<StoredTxn> committed;
    private final Map<Long, StoredTxn> proposed = new TreeMap<>();
    private final Map<Long, String> leaders = new TreeMap<>();
    /** For each epoch, the last zxid of the initial history that its prospective leader offered. */
    private final Map<Long, Long> offered = new TreeMap<>();
    /** For each epoch that has had an established leader, the last zxid of its initial history. */
    private final Map<Long, Long> beginnings = new TreeMap<>();

    private final long[] promised = new long[ModelEnsemble.SERVERS];

    ModelInvariants(ModelEnsemble world, InitialDisks shape) {
        this.world = world;
        committed = new ArrayList<>(shape.committed());
        for (int i = 0; i < ModelEnsemble.SERVERS; i++) {
            promised[i] = shape.disk(i).epochs().accepted();
            shape.disk(i).txns().forEach(txn -> proposed.put(txn.zxid(), txn));
        }
    }

    List<StoredTxn> committed() {
        return committed;
    }

    /** Checks I1 and I11: each epoch has one leader, which has all previously committed transactions. */
    void leads(ModelServer server, long epoch) {
        beginnings.putIfAbsent(epoch, server.lastZxid());
        String leader = server.id() + "/" + server.starts();
        String other = leaders.putIfAbsent(epoch, leader);
        require(
                other == null || other.equals(leader),
                "I1",
                () -> "epoch " + epoch + " has the leaders " + other + " and " + leader);
        for (StoredTxn txn : committed) {
            require(
                    Zxid.epoch(txn.zxid()) >= epoch || server.disk().holds(txn),
                    "I11",
                    () -> "server " + server.id() + " leads epoch " + epoch + " without " + Zxid.text(txn.zxid()));
        }
    }

    /** Checks I2: the accepted epoch never decreases and survives power loss. */
    void promises(ModelServer server, long epoch) {
        int index = (int) server.id() - 1;
        require(
                epoch >= promised[index],
                "I2",
                () -> "server " + server.id() + " promised " + promised[index] + " and now " + epoch);
        promised[index] = epoch;
        require(
                server.disk().epochs().accepted() >= epoch,
                "I2",
                () -> "server " + server.id() + " promises " + epoch + " and has saved "
                        + server.disk().epochs());
    }

    /** Checks I2: a restart does not lower the accepted epoch. */
    void starts(ModelServer server) {
        long accepted = server.disk().epochs().accepted();
        int index = (int) server.id() - 1;
        require(
                accepted >= promised[index],
                "I2",
                () -> "server " + server.id() + " starts with the promise of " + accepted + " and has promised "
                        + promised[index]);
    }

    /** Records a proposal. */
    void proposes(StoredTxn txn) {
        proposed.put(txn.zxid(), txn);
    }

    /** Checks I4: the log has no gap. */
    void appends(ModelServer server, long previous, long zxid) {
        require(
                Zxid.follows(zxid, previous),
                "I4",
                () -> "server " + server.id() + " logs " + Zxid.text(zxid) + " after " + Zxid.text(previous));
    }

    /** Records the leader's last zxid as the history that NEWLEADER refers to. */
    void offers(ModelServer server, long epoch) {
        offered.putIfAbsent(epoch, server.lastZxid());
    }

    /** Checks I7 and I8: a server that acknowledges NEWLEADER durably holds the epoch and its initial history. */
    void answers(ModelServer server, long epoch) {
        long end = offered.getOrDefault(epoch, 0L);
        boolean there = end == 0 || server.disk().txns().stream().anyMatch(txn -> txn.zxid() == end);
        require(
                there,
                "I7",
                () -> "server " + server.id() + " answers the leader of epoch " + epoch + " without " + Zxid.text(end));
        require(
                server.disk().epochs().current() >= epoch,
                "I8",
                () -> "server " + server.id() + " answers the leader of epoch " + epoch + " and has saved "
                        + server.disk().epochs());
    }

    /** Checks I24 before a truncation: it removes no transaction that any server has committed. */
    void truncates(ModelServer server, long zxid) {
        for (StoredTxn txn : committed) {
            require(
                    txn.zxid() <= zxid || !server.disk().holds(txn),
                    "I24",
                    () -> "server " + server.id() + " truncates the committed " + Zxid.text(txn.zxid()));
        }
    }

    /** Checks I10: truncated transactions are gone. */
    void truncated(ModelServer server, long zxid) {
        require(
                server.disk().lastZxid() <= zxid,
                "I10",
                () -> "server " + server.id() + " truncated after " + Zxid.text(zxid) + " and has "
                        + Zxid.text(server.disk().lastZxid()));
    }

    /**
     * Checks a transaction that a server applies at the given position. I3: all servers have the same transaction at
     * that position. I5: the transaction is durable on a quorum when first applied. I11b: a leader proposed exactly
     * this transaction, and every later leader starts with it in its history.
     */
    void applies(ModelServer server, int place, StoredTxn txn) {
        if (place < committed.size()) {
            StoredTxn other = committed.get(place);
            boolean same = other.zxid() == txn.zxid() && Arrays.equals(other.record(), txn.record());
            require(same, "I3", () -> applies(server, txn) + " where others have " + Zxid.text(other.zxid()));
            return;
        }
        require(place == committed.size(), "I3", () -> applies(server, txn) + " after a gap");
        long holders = world.servers().stream()
                .filter(other -> other.disk().holds(txn))
                .count();
        require(
                2 * holders > ModelEnsemble.SERVERS,
                "I5",
                () -> applies(server, txn) + ", which only " + holders + " have durably");
        StoredTxn original = proposed.get(txn.zxid());
        require(
                original != null && Arrays.equals(original.record(), txn.record()),
                "I11b",
                () -> applies(server, txn) + ", which no leader proposed");
        beginnings.forEach((epoch, end) -> require(
                epoch <= Zxid.epoch(txn.zxid()) || end >= txn.zxid(),
                "I11b",
                () -> applies(server, txn) + ", and the leader of epoch " + epoch + " began with " + Zxid.text(end)));
        committed.add(txn);
    }

    private static String applies(ModelServer server, StoredTxn txn) {
        return "server " + server.id() + " applies " + Zxid.text(txn.zxid());
    }

    /** Checks I10: a snapshot contains only committed transactions. */
    void installs(ModelServer server, List<StoredTxn> txns) {
        for (int i = 0; i < txns.size(); i++) {
            long zxid = txns.get(i).zxid();
            boolean same = i < committed.size() && committed.get(i).zxid() == zxid;
            require(
                    same,
                    "I10",
                    () -> "server " + server.id() + " takes a snapshot with " + Zxid.text(zxid)
                            + ", which does not count there");
        }
    }

    private static void require(boolean holds, String rule, Supplier<String> message) {
        if (!holds) {
            throw new Violation(rule, message.get());
        }
    }

    /** Hashes the checker's own state, which affects whether later events are violations. */
    long fingerprint(Fingerprint fingerprint) {
        long hash = fingerprint.of(List.of(leaders, offered, beginnings), 0);
        for (long epoch : promised) {
            hash = Fingerprint.mix(hash, epoch);
        }
        for (StoredTxn txn : committed) {
            hash = Fingerprint.mix(Fingerprint.mix(hash, txn.zxid()), Arrays.hashCode(txn.record()));
        }
        return hash;
    }
}
