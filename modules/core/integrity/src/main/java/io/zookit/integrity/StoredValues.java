package io.zookit.integrity;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageArchive;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.ValueStore;
import io.zookit.wire.Fork;
import io.zookit.wire.KnownMemberships;
import io.zookit.wire.MembershipFormatException;
import io.zookit.wire.MembershipText;
import io.zookit.wire.ServerLine;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The names of the small values that a server stores beside its log, and the formats of those that the checks read. */
public final class StoredValues {
    public static final String ACCEPTED_EPOCH = "acceptedEpoch";
    public static final String CURRENT_EPOCH = "currentEpoch";
    public static final String COMMITTED = "committed";
    public static final String UNSYNCED = "unsynced";
    public static final String FORKED = Fork.STORED_AS;
    public static final String MEMBERSHIP = "membership";
    public static final String SESSION_SECRET = "sessionSecret";
    public static final String SNAPSHOT_FORMAT = "snapshotFormat";
    public static final String POSITION = "durablePosition";
    public static final String VOTER_LIMITS = "voterLimits";
    public static final String CLIENT_DEMAND = "clientDemand";

    /** A second copy of the membership. Without its membership, a member might not find the others, or might lead alone. */
    public static final String MEMBERSHIP_COPY = "membershipCopy";

    static final String MEMBERSHIP_SETTLED = "membershipSettled";

    /** The value of {@link #UNSYNCED} on a member that cannot trust its data. */
    static final String DAMAGED = "damaged";

    /** The value of {@link #UNSYNCED} on a member that has lost its data, or has set it aside. */
    static final String LOST = "yes";

    static final String SYNCED = "no";

    /** The accepted epoch is read last, so that it is never behind the other values of a running server. */
    private static final List<String> NAMES = List.of(
            CURRENT_EPOCH,
            COMMITTED,
            UNSYNCED,
            FORKED,
            MEMBERSHIP,
            MEMBERSHIP_COPY,
            MEMBERSHIP_SETTLED,
            POSITION,
            SESSION_SECRET,
            VOTER_LIMITS,
            CLIENT_DEMAND,
            ACCEPTED_EPOCH);

    private static final int HEX = 16;

    private final Map<String, String> texts = new TreeMap<>();
    private final Map<String, String> problems = new TreeMap<>();

    /**
     * Reads all values. A corrupt one counts as absent, and is listed in {@link #problems}.
     *
     * @throws StorageException if a value cannot be read for a reason other than damage
     */
    public StoredValues(ValueStore store, String location) {
        for (String name : NAMES) {
            try {
                byte[] value = store.get(name);
                String text = value == null ? null : new String(value, UTF_8).strip();
                if (text != null && isWellFormed(name, text)) {
                    texts.put(name, text);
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

    /**
     * Returns the snapshot format that data must keep when it moves to an empty directory. Without this value, that directory would select
     * a format that earlier builds cannot read.
     */
    public static byte[] snapshotFormat(ValueStore store) {
        return Objects.requireNonNullElse(ifIntact(store, SNAPSHOT_FORMAT), "records".getBytes(UTF_8));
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

    private static boolean isWellFormed(String name, String text) {
        return switch (name) {
            case ACCEPTED_EPOCH, CURRENT_EPOCH -> text.matches("[0-9]{1,10}");
            case COMMITTED -> text.matches("[0-9a-f]{1,16} [0-9a-f]{1,16}");
            case MEMBERSHIP, MEMBERSHIP_COPY -> parseMembership(text).isPresent();
            default -> true;
        };
    }

    private static Optional<MembershipText> parseMembership(String text) {
        try {
            var unused = KnownMemberships.parseStored(text);
            return Optional.of(MembershipText.parse(text));
        } catch (MembershipFormatException malformed) {
            return Optional.empty();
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
        Map<String, String> accepted = new TreeMap<>(Map.of(POSITION, DurablePosition.UNKNOWN.text()));
        if (!text(COMMITTED).isEmpty()) {
            accepted.put(COMMITTED, committed(Math.min(commitFloor(), lastZxid), origin()));
        }
        if (options.isMember()) {
            accepted.put(ACCEPTED_EPOCH, Long.toString(Math.max(highestEpoch(), Zxid.epoch(lastZxid))));
            // A later epoch would win the election against a member that has more of this history.
            accepted.put(CURRENT_EPOCH, Long.toString(Zxid.epoch(lastZxid)));
        }
        if (!membership().isEmpty()) {
            accepted.put(MEMBERSHIP, membership());
        }
        return accepted;
    }

    /** Returns a value, or an empty string. */
    String text(String name) {
        return texts.getOrDefault(name, "");
    }

    long epoch(String name) {
        return Long.parseLong(texts.getOrDefault(name, "0"));
    }

    /** Returns the highest epoch that any intact value shows to have been accepted. */
    public long highestEpoch() {
        return Math.max(
                Math.max(epoch(ACCEPTED_EPOCH), epoch(CURRENT_EPOCH)),
                Math.max(position().acceptedEpoch(), Zxid.epoch(commitFloor())));
    }

    /** Returns the saved commit floor, which never exceeds what was durable on this member. */
    public long commitFloor() {
        return commitFloor(text(COMMITTED));
    }

    /** Returns the commit floor in a {@link #COMMITTED} value. */
    static long commitFloor(String committed) {
        return committed.isEmpty() ? 0 : Long.parseUnsignedLong(committed.substring(0, committed.indexOf(' ')), HEX);
    }

    /** Returns the origin in a {@link #COMMITTED} value, or 0 if it is unknown. */
    static long origin(String committed) {
        return committed.isEmpty() ? 0 : Long.parseUnsignedLong(committed.substring(committed.indexOf(' ') + 1), HEX);
    }

    /** Returns the origin of the history, or 0 if it is unknown. */
    long origin() {
        return origin(text(COMMITTED));
    }

    /** Returns the {@link #COMMITTED} value for a commit floor and an origin. */
    public static String committed(long zxid, long origin) {
        return Long.toHexString(zxid) + " " + Long.toHexString(origin);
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
        return !List.of("", SYNCED, DAMAGED).contains(text(UNSYNCED));
    }

    /** Returns the newer of the two copies of the membership, or an empty string. */
    public String membership() {
        int order = Long.compare(version(MEMBERSHIP_COPY), version(MEMBERSHIP));
        boolean copyIsNewer = order == 0 ? undecidedVersion(MEMBERSHIP_COPY) > undecidedVersion(MEMBERSHIP) : order > 0;
        return text(copyIsNewer ? MEMBERSHIP_COPY : MEMBERSHIP);
    }

    private long undecidedVersion(String name) {
        return KnownMemberships.parseStored(text(name)).undecided().stream()
                .mapToLong(MembershipText::version)
                .max()
                .orElse(0);
    }

    private long version(String name) {
        return text(name).isEmpty() ? -1 : MembershipText.parse(text(name)).version();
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
                        : ". If these files are a restored copy of a running server, accept them with zkTool.sh salvage --restored");
    }

    private String remedyForDamage(IntegrityOptions options) {
        if (hasPeers(options)) {
            return "The member serves no clients and does not vote. "
                    + (options.autoRepair()
                            ? "Once the other members have a leader that continues its history, it sets its data aside and copies theirs"
                            : "Because repair.auto is false, stop it and run zkTool.sh resync");
        }
        return "Restore the damaged file from a current copy. If there is none, zkTool.sh "
                + (options.isMember() ? "force-quorum" : "salvage")
                + " continues with the readable data and keeps the old files";
    }
}
