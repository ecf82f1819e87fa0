package io.zookit.integrity;

import static io.zookit.wire.StoredValue.ACCEPTED_EPOCH;
import static io.zookit.wire.StoredValue.COMMITTED;
import static io.zookit.wire.StoredValue.CURRENT_EPOCH;
import static io.zookit.wire.StoredValue.FORKED;
import static io.zookit.wire.StoredValue.MEMBERSHIP;
import static io.zookit.wire.StoredValue.MEMBERSHIP_COPY;
import static io.zookit.wire.StoredValue.POSITION;
import static io.zookit.wire.StoredValue.UNSYNCED;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.CommitMark;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import io.zookit.wire.StoredValue;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The content of each {@link StoredValue} in a storage, and the epochs, zxids and membership derived from it. */
public final class StoredValues {
    /** The sync mark of a member that cannot trust its data. */
    static final String DAMAGED = "damaged";

    /** The sync mark of a member that has lost its data, or has set it aside. */
    static final String LOST = "yes";

    static final String SYNCED = "no";

    private final Map<StoredValue, String> texts = new EnumMap<>(StoredValue.class);
    private final Map<String, String> problems = new TreeMap<>();

    /**
     * Reads all values. A corrupt one counts as absent, and is listed in {@link #problems}.
     *
     * @throws StorageException if a value cannot be read for a reason other than damage
     */
    public StoredValues(ValueStore store, String location) {
        for (StoredValue stored : StoredValue.values()) {
            String name = stored.key();
            try {
                byte[] value = store.get(name);
                String text = value == null ? null : new String(value, UTF_8).strip();
                if (text != null && stored.isWellFormed(text)) {
                    texts.put(stored, text);
                } else if (text != null) {
                    problems.put(name, location + ": the value " + name + " is malformed");
                }
            } catch (StorageException failure) {
                problems.put(name, Damage.of(Damage.Cost.NONE, failure).description());
            }
        }
    }

    /** Returns the values of a storage that need not be open, or none if the storage cannot read them in that state. */
    public static ValueStore withoutOpening(Storage storage) {
        return storage.archive().flatMap(StorageArchive::values).orElseGet(() -> new EmptyStorage("", Map.of())
                .values());
    }

    /** Returns a value, or {@code null} if it is absent or corrupt. */
    public static byte @Nullable [] ifIntact(ValueStore store, String name) {
        try {
            return store.get(name);
        } catch (StorageException failure) {
            if (!failure.isDamage()) {
                throw failure;
            }
            return null;
        }
    }

    /** Returns the problem of each corrupt value, by name. */
    Map<String, String> problems() {
        return problems;
    }

    /** Returns whether no value is damaged. */
    public boolean areIntact() {
        return problems.isEmpty();
    }

    /** Returns the values with which a server uses a consistent history as it is, although more was once durable. */
    public Map<String, String> accepting(long lastZxid, IntegrityOptions options) {
        Map<String, String> accepted = new TreeMap<>(Map.of(POSITION.key(), DurablePosition.UNKNOWN.text()));
        if (!text(COMMITTED).isEmpty()) {
            accepted.put(COMMITTED.key(), new CommitMark(Math.min(commitFloor(), lastZxid), origin()).text());
        }
        if (options.isMember()) {
            accepted.put(ACCEPTED_EPOCH.key(), Long.toString(Math.max(highestEpoch(), Zxid.epoch(lastZxid))));
            // A later epoch would win the election against a member that has more of this history.
            accepted.put(CURRENT_EPOCH.key(), Long.toString(Zxid.epoch(lastZxid)));
        }
        if (!membership().isEmpty()) {
            accepted.put(MEMBERSHIP.key(), membership());
        }
        return accepted;
    }

    /** Returns a value, or an empty string. */
    String text(StoredValue value) {
        return texts.getOrDefault(value, "");
    }

    long epoch(StoredValue value) {
        return Long.parseLong(texts.getOrDefault(value, "0"));
    }

    /** Returns the highest epoch that any intact value shows to have been accepted. */
    public long highestEpoch() {
        return Math.max(
                Math.max(epoch(ACCEPTED_EPOCH), epoch(CURRENT_EPOCH)),
                Math.max(position().acceptedEpoch(), Zxid.epoch(commitFloor())));
    }

    /** Returns the saved commit floor, which never exceeds what was durable on this member. */
    public long commitFloor() {
        return commitMark().floor();
    }

    /** Returns the origin of the history, or 0 if it is unknown. */
    long origin() {
        return commitMark().origin();
    }

    private CommitMark commitMark() {
        return CommitMark.parse(text(COMMITTED)).orElse(CommitMark.NONE);
    }

    DurablePosition position() {
        return DurablePosition.parse(text(POSITION));
    }

    /** Returns the highest zxid that is known to have been durable, or 0. */
    public long durableZxid() {
        // A build that does not update the position may have truncated the log, but only after accepting a new epoch.
        DurablePosition position = position();
        long recorded = position.acceptedEpoch() >= epoch(ACCEPTED_EPOCH) ? position.lastZxid() : 0;
        return Math.max(recorded, commitFloor());
    }

    /** Returns the stored form of the fork marker, or an empty string. */
    public String forkMarker() {
        return text(FORKED);
    }

    /** Returns whether a quorum has found that this member's data has diverged. */
    public boolean hasDiverged() {
        return text(UNSYNCED).equals(DAMAGED);
    }

    /** Returns whether the member was still receiving the data from a leader. */
    public boolean isIncomplete() {
        // Any other mark, such as LOST, means that the member has not finished a synchronization.
        return !List.of("", SYNCED, DAMAGED).contains(text(UNSYNCED));
    }

    /** Returns the newer of the two copies of the membership, or an empty string. */
    public String membership() {
        int order = Long.compare(version(MEMBERSHIP_COPY), version(MEMBERSHIP));
        boolean copyIsNewer = order == 0 ? undecidedVersion(MEMBERSHIP_COPY) > undecidedVersion(MEMBERSHIP) : order > 0;
        return text(copyIsNewer ? MEMBERSHIP_COPY : MEMBERSHIP);
    }

    private long undecidedVersion(StoredValue value) {
        return KnownMemberships.parseStored(text(value)).undecided().stream()
                .mapToLong(MembershipText::version)
                .max()
                .orElse(0);
    }

    private long version(StoredValue value) {
        return text(value).isEmpty() ? -1 : MembershipText.parse(text(value)).version();
    }

    /** Returns whether another voter exists from which this one could copy the data. */
    public boolean hasPeers(IntegrityOptions options) {
        return options.members() > 1
                || (options.isMember()
                        && MembershipText.parse(membership()).servers().values().stream()
                                        .filter(ServerLine::voter)
                                        .count()
                                > 1);
    }

    /** Returns what follows the loss of state, or what the operator can do, as sentences without the final period. */
    public String remedy(IntegrityOptions options) {
        return remedyForDamage(options)
                + (hasDiverged()
                        ? ""
                        : ". If these files are a restored copy of a running server, accept them with zkTool.sh salvage --restored CONFIG");
    }

    private String remedyForDamage(IntegrityOptions options) {
        if (hasPeers(options)) {
            return "The member serves no clients and does not vote. "
                    + (options.autoRepair()
                            ? "Once the other members have a leader that continues its log, it moves its data to data.until-TIME and copies theirs"
                            : "Because repair.auto is false, stop it and run zkTool.sh resync CONFIG");
        }
        return "Restore the corrupt file from a current copy. If there is none, zkTool.sh "
                + (options.isMember() ? "force-quorum" : "salvage")
                + " CONFIG continues with the readable data and keeps the old files";
    }
}
