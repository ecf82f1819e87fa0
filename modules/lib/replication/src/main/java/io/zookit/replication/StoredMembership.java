package io.zookit.replication;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipRules;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import io.zookit.wire.StoredValue;
import io.zookit.zab.membership.Membership;
import io.zookit.zab.membership.Reconfiguration;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the committed membership in the server's storage, alongside the log and the snapshots. The configuration file
 * is not sufficient, because it may be outdated, restored from a backup, or read-only.
 */
public final class StoredMembership {
    private static final Logger LOG = LoggerFactory.getLogger(StoredMembership.class);

    private static final int HEX = 16;

    private final Storage storage;
    private final StoredHistory history;
    private final MemberSettings settings;
    private final MembershipText configured;
    /** The stored memberships. Used by the log thread once it runs, like {@code lineHashes}. */
    private KnownMemberships known;
    /**
     * Identifies the configured lines that must not be taken for an edit. It is stored in front of the memberships, and is one of:
     *
     * <ul>
     *   <li>empty: nothing is recorded, as on a new server or after a release up to 1.1.0. {@link #start} replaces this value.
     *   <li>{@link MembershipRules#NO_LINES}: matches no configured lines.
     *   <li>one or more hashes of superseded or discarded lines; see {@link MembershipRules#linesComment}.
     * </ul>
     */
    private String lineHashes;

    /**
     * Reads the stored value.
     *
     * @param storage an open storage
     */
    public StoredMembership(Storage storage, MemberSettings settings) {
        this.storage = storage;
        this.settings = settings;
        this.configured = settings.configured().toText();
        this.history = new StoredHistory(storage);
        String text = history.values().membership();
        this.lineHashes = MembershipRules.linesCommentIn(text);
        try {
            this.known = KnownMemberships.parseStored(text);
            known.all().forEach(Membership::of);
        } catch (MembershipFormatException e) {
            throw new CorruptStorageException(storage.location() + ": the value " + StoredValue.MEMBERSHIP.key()
                    + " is not a valid membership: " + e.getMessage());
        }
    }

    /**
     * The membership state at startup.
     *
     * @param undecided a logged reconfiguration of the active membership that is not known to be committed
     * @param known the memberships that the active one continues or replaces
     */
    public record Startup(Membership active, @Nullable Membership undecided, KnownMemberships known) {}

    /** Recovers the stored memberships and applies the {@link MembershipRules}. Call once, before the log thread starts. */
    public Startup start() {
        migrate();
        Membership undecided = settings.zab().reconfigEnabled() ? recoverLog(history.newestSnapshot()) : null;
        MembershipRules.Source source = source(known.committed());
        if (undecided != null && source == MembershipRules.Source.PROVISIONAL_LINES) {
            // The lines may only look like an edit because they match the undecided reconfiguration.
            source = source(undecided.toText());
        }
        if (source == MembershipRules.Source.STORED && configured.isUnversioned()) {
            recordLinesAsUnedited();
        } else if (lineHashes.isEmpty()) {
            lineHashes = MembershipRules.NO_LINES;
        }
        return switch (source) {
            case CONFIGURATION -> new Startup(settings.configured(), undecided, known);
            case STORED -> new Startup(Membership.of(Objects.requireNonNull(known.committed())), undecided, known);
            case PROVISIONAL_LINES ->
                new Startup(
                        settings.configured().withVersion(0),
                        null,
                        undecided == null ? known : known.withUndecided(undecided.toText()));
        };
    }

    /** Converts the data of a standalone server, and a membership that an old release has forced. */
    private void migrate() {
        ServerLine self = configured.servers().get(settings.zab().serverId());
        if (known.committed() == null && self != null && history.isOnlyStandalone()) {
            // The data of a standalone server counts as the history of an ensemble in which it was the only voter.
            write(KnownMemberships.of(MembershipText.parse(self.withVote(true).toString())));
        }
        long version = known.version();
        if (lineHashes.isEmpty() && Zxid.counter(version) == 0 && history.isForcedIn(Zxid.epoch(version))) {
            // Up to 1.1.0, force-quorum stored the start of its epoch (counter 0) as the version, which does not
            // identify a reconfiguration. Adding 1 gives the epoch's first zxid, which force-quorum stores now.
            known = KnownMemberships.of(
                    Objects.requireNonNull(known.committed()).withVersion(version + 1));
        }
    }

    /**
     * Records that the configured lines are no edit. The line that {@code force-quorum} has written does not replace the operator's
     * own, because a configuration manager may restore those at any time.
     */
    private void recordLinesAsUnedited() {
        String current = MembershipRules.linesComment(configured);
        MembershipText committed = known.committed();
        boolean isForced = committed != null
                && committed.lines().equals(configured.lines())
                && history.isForcedIn(Zxid.epoch(committed.version()));
        lineHashes = (isForced || lineHashes.contains(current)) ? current + lineHashes.replace(current, "") : current;
    }

    private MembershipRules.Source source(@Nullable MembershipText stored) {
        return MembershipRules.source(
                settings.zab().serverId(), settings.zab().reconfigEnabled(), configured, stored, lineHashes);
    }

    /**
     * Stores the committed reconfigurations of the log, and returns the undecided one. Those before the first known version are
     * ignored, because lines without a version have replaced them.
     */
    private @Nullable Membership recoverLog(long snapshotZxid) {
        boolean areLinesDiscarded = MembershipRules.areDiscarded(configured, lineHashes);
        long version = areLinesDiscarded ? known.version() : Math.max(configured.version(), known.version());
        if (version == 0 && !known.undecided().isEmpty()) {
            // The first known version is an undecided one. A version is a zxid, and the scan starts after the given
            // one, so subtracting 1 makes it find that reconfiguration if it is still in the log.
            version = known.undecided().get(0).version() - 1;
        }
        return version <= 0
                ? null
                : recover(settings.configured().withVersion(version), snapshotZxid)
                        .undecided();
    }

    /**
     * The result of scanning the log.
     *
     * @param committed the committed membership
     * @param undecided the last logged reconfiguration if it is not known to be committed, otherwise {@code null}
     */
    record Recovered(Membership committed, @Nullable Membership undecided) {}

    /**
     * Scans the log for reconfigurations that are newer than a membership. The reconfigurations that the newest
     * snapshot covers are committed: a snapshot contains only committed data, and may have become durable just before
     * the membership was saved. All logged reconfigurations except the last are committed too, because none is proposed
     * before its predecessor is committed. The newest committed one is saved immediately, since the log may be purged.
     * Call before the log thread starts.
     *
     * <p>A reconfiguration that precedes a gap in the log is the exception. Apache ZooKeeper keeps its log when it
     * receives a snapshot from the leader, including transactions that were never committed. The snapshot's own
     * membership applies then.
     *
     * <p>The part of the log that precedes the newest snapshot can be long. That part is skipped once {@link #settle}
     * has recorded that its reconfigurations are stored, or if the snapshot still has the same membership.
     */
    Recovered recover(Membership newest, long snapshotZxid) {
        try {
            long settled = settledZxid();
            boolean isScanLong = Math.max(newest.version(), settled) < history.purgeableZxid();
            // The fallback has version 0, so that an unreadable snapshot does not confirm a versioned membership.
            boolean isUnchanged = isScanLong
                    && membershipInSnapshot(snapshotZxid, newest.withVersion(0)).version() == newest.version();
            return scanLog(newest, snapshotZxid, isUnchanged ? snapshotZxid : settled);
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            LOG.warn(
                    "An old part of the log is corrupt: {}. Reading the membership from the snapshot",
                    damaged.getMessage());
            Membership committed = membershipInSnapshot(snapshotZxid, newest);
            if (committed.version() <= newest.version()) {
                return scanLog(newest, snapshotZxid, snapshotZxid);
            }
            saveRecovered(committed);
            return scanLog(committed, snapshotZxid, snapshotZxid);
        }
    }

    private Recovered scanLog(Membership newest, long snapshotZxid, long afterZxid) {
        Membership committed = newest;
        List<Membership> afterSnapshot = new ArrayList<>();
        try (LogReader reader = storage.log().read(Math.max(newest.version(), afterZxid))) {
            while (reader.next()) {
                Membership found = Reconfiguration.in(reader.zxid(), reader.record());
                if (found != null && reader.zxid() <= snapshotZxid) {
                    committed = found;
                } else if (found != null) {
                    afterSnapshot.add(found);
                }
            }
        }
        boolean precedesGap =
                committed != newest && committed.version() < storage.log().unbrokenFrom();
        if (precedesGap) {
            Membership fromSnapshot = membershipInSnapshot(snapshotZxid, committed);
            committed = fromSnapshot.version() > newest.version() ? fromSnapshot : newest;
        }
        // Each logged reconfiguration proves that its predecessor is committed.
        Membership undecided = null;
        for (Membership found : afterSnapshot) {
            if (found.version() > committed.version()) {
                committed = undecided == null ? committed : undecided;
                undecided = found;
            }
        }
        if (committed != newest) {
            saveRecovered(committed);
        }
        settle(snapshotZxid);
        return new Recovered(committed, undecided);
    }

    /** Returns the membership in a snapshot, or the logged one if the snapshot is corrupt or has none. */
    private Membership membershipInSnapshot(long zxid, Membership fallback) {
        try {
            byte[] config =
                    SnapshotInspector.read(storage.snapshots(), zxid, () -> {}).config();
            return config == null || config.length == 0 ? fallback : Membership.parse(config);
        } catch (CorruptStorageException | UnreadableStorageException | MembershipFormatException e) {
            LOG.warn(
                    "Cannot read the membership in the snapshot at zxid {} ({}); using the one in the log",
                    Zxid.text(zxid),
                    e.getMessage());
            return fallback;
        }
    }

    private long settledZxid() {
        byte[] value = storage.values().get(StoredValue.MEMBERSHIP_SETTLED.key());
        if (value == null) {
            return 0;
        }
        try {
            return Long.parseUnsignedLong(new String(value, StandardCharsets.US_ASCII), HEX);
        } catch (NumberFormatException e) {
            LOG.warn(
                    "Invalid zxid in {} (key {}); reading the entire log to recover the ensemble membership",
                    storage.location(),
                    StoredValue.MEMBERSHIP_SETTLED.key());
            return 0;
        }
    }

    /**
     * Records that all membership changes up to a snapshot are stored, so that the next startup need not scan that part
     * of the log. Call after those changes were saved.
     */
    void settle(long snapshotZxid) {
        if (snapshotZxid > settledZxid()) {
            storage.values()
                    .put(
                            StoredValue.MEMBERSHIP_SETTLED.key(),
                            Long.toHexString(snapshotZxid).getBytes(StandardCharsets.US_ASCII));
        }
    }

    private void saveRecovered(Membership committed) {
        write(known.withCommitted(committed.toText(), 0));
    }

    /** Returns whether the stored membership overrides lines that would apply after a full restart. Called on the log thread. */
    boolean overridesEdit() {
        MembershipText committed = known.committed();
        return committed != null
                && !committed.isUnversioned()
                && committed.servers().containsKey(settings.zab().serverId())
                && source(committed) == MembershipRules.Source.PROVISIONAL_LINES;
    }

    /** Returns whether a membership is the stored one. Called on the log thread. */
    boolean isCommitted(Membership members) {
        MembershipText committed = known.committed();
        return committed != null && Membership.of(committed).equals(members);
    }

    /**
     * Durably saves the memberships. A newer one that lists this server supersedes the configured lines, unless they are an edit
     * that is about to replace it. Called on the log thread after earlier appends.
     */
    void save(KnownMemberships next, Membership active) {
        MembershipText committed = Objects.requireNonNull(next.committed());
        boolean isNewer = known.committed() == null || next.version() > known.version();
        // If the active version differs, the saved membership is not the one in use: edited lines may yet replace it.
        boolean supersedesLines = isNewer
                && next.version() == active.version()
                && committed.servers().containsKey(settings.zab().serverId());
        if (configured.isUnversioned() && (supersedesLines || committed.lines().equals(configured.lines()))) {
            recordLinesAsUnedited();
        }
        write(next);
    }

    private void write(KnownMemberships next) {
        known = next;
        history.values().saveMembership(lineHashes + next.storedText());
    }
}
