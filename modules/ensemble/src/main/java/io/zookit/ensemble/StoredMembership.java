package io.zookit.ensemble;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.LogReader;
import io.zookit.spi.storage.Storage;
import io.zookit.zab.Membership;
import io.zookit.zab.MembershipFormatException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The members an ensemble has agreed on, kept with the history they belong to: configuration files may be old, put back, or not writable.
 */
public final class StoredMembership {
    private static final Logger LOG = LoggerFactory.getLogger(StoredMembership.class);

    /** Up to which zxid no reconfiguration in the log is newer than the stored members, in hexadecimal. */
    private static final String SETTLED = "membershipSettled";

    private static final int HEX = 16;

    private final Storage storage;

    /**
     * @param storage is open
     */
    public StoredMembership(Storage storage) {
        this.storage = storage;
    }

    /** The newer one of what the configuration says and what is stored. */
    public Membership newest(Membership configured) {
        byte[] value = storage.values().get(Membership.STORED_AS);
        if (value == null) {
            return configured;
        }
        Membership stored;
        try {
            stored = Membership.parse(value);
        } catch (MembershipFormatException e) {
            throw new CorruptStorageException(
                    storage.location() + ": the value " + Membership.STORED_AS + " is no membership: " + e.getMessage()
                            + ". Replace this server's data by that of an empty server");
        }
        return stored.version() <= configured.version() ? configured : stored;
    }

    /** Tells of a configuration that names other members than those that count. */
    static void compare(Membership configured, Membership counts) {
        if (counts != configured && !counts.withVersion(configured.version()).equals(configured)) {
            LOG.warn(
                    "the members stored with this server's data count, version {}: {}. The configuration names others, version {}: {}. Members"
                            + " are changed by reconfig, not in files; for copies on other hosts see zkTool.sh members",
                    Long.toHexString(counts.version()),
                    CopiedData.hosts(counts),
                    Long.toHexString(configured.version()),
                    CopiedData.hosts(configured));
        }
    }

    /**
     * What a server begins with.
     *
     * @param counts the members that are decided
     * @param undecided the newest reconfiguration in the log of which this server cannot tell whether it is decided, {@code null} for none
     */
    public record Recovered(Membership counts, @Nullable Membership undecided) {}

    /**
     * Looks for reconfigurations in the log that are newer than a membership. What the newest snapshot holds is decided: a snapshot holds
     * what is committed, and may have become durable just before the members did. So is every one but the last: none is proposed before
     * the one before it is decided. What is found so is saved at once, since the log forgets. Before the log thread runs.
     *
     * <p>The log before the newest snapshot is long, and was looked through when that snapshot was taken: see {@link #settle}.
     */
    public Recovered recover(Membership newest, long snapshotZxid) {
        Membership counts = newest;
        Membership undecided = null;
        try (LogReader reader = storage.log().read(Math.max(newest.version(), settledZxid()))) {
            while (reader.next()) {
                Membership found = Membership.broughtBy(reader.zxid(), reader.record());
                if (found != null && reader.zxid() <= snapshotZxid) {
                    counts = found;
                } else if (found != null) {
                    counts = undecided == null ? counts : undecided;
                    undecided = found;
                }
            }
        }
        if (counts != newest) {
            save(counts);
        }
        settle();
        return new Recovered(counts, undecided);
    }

    private long settledZxid() {
        byte[] value = storage.values().get(SETTLED);
        if (value == null) {
            return 0;
        }
        try {
            return Long.parseUnsignedLong(new String(value, StandardCharsets.US_ASCII), HEX);
        } catch (NumberFormatException e) {
            LOG.warn("{}: the value {} is no zxid, so all of the log is read", storage.location(), SETTLED);
            return 0;
        }
    }

    /**
     * All members that the newest snapshot brings are stored: notes that the next start need not look for them in the log. On the log thread, after
     * they were saved; or before that thread runs.
     */
    void settle() {
        List<Long> snapshots = storage.snapshots().zxids();
        if (!snapshots.isEmpty() && snapshots.get(0) > settledZxid()) {
            storage.values().put(SETTLED, Long.toHexString(snapshots.get(0)).getBytes(StandardCharsets.US_ASCII));
        }
    }

    /** Makes it durable. On the log thread, after what was appended before; or before that thread runs. */
    void save(Membership membership) {
        storage.values().put(Membership.STORED_AS, membership.text().getBytes(StandardCharsets.UTF_8));
    }
}
