package io.zookit.wire;

import static io.zookit.wire.StoredValue.ACCEPTED_EPOCH;
import static io.zookit.wire.StoredValue.BRANCHES;
import static io.zookit.wire.StoredValue.COMMITTED;
import static io.zookit.wire.StoredValue.CURRENT_EPOCH;
import static io.zookit.wire.StoredValue.EPOCH_IDS;
import static io.zookit.wire.StoredValue.FORKED;
import static io.zookit.wire.StoredValue.MEMBERSHIP;
import static io.zookit.wire.StoredValue.MEMBERSHIP_COPY;
import static io.zookit.wire.StoredValue.POSITION;
import static io.zookit.wire.StoredValue.UNSYNCED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the values of a {@link MemberRecord}. Each value is stored on its own, so the order of the writes decides what a
 * crash leaves. Every save is durable when it returns. Any thread may read, and one at a time may write.
 */
public final class MemberRecordStore {
    private final Function<String, byte @Nullable []> reader;
    private final BiConsumer<String, byte[]> writer;
    private final Consumer<StoredValue> onMalformed;

    /**
     * @param reader returns a value of the storage by its key, or {@code null}
     * @param writer durably replaces a value
     * @param onMalformed may throw an exception. Otherwise the value counts as absent
     */
    public MemberRecordStore(
            Function<String, byte @Nullable []> reader,
            BiConsumer<String, byte[]> writer,
            Consumer<StoredValue> onMalformed) {
        this.reader = reader;
        this.writer = writer;
        this.onMalformed = onMalformed;
    }

    /**
     * Reads the whole record.
     *
     * @param problems see {@link MemberRecord#problems}
     */
    public MemberRecord read(Map<String, String> problems) {
        return new MemberRecord(
                acceptedEpoch(),
                currentEpoch(),
                committed(),
                unsynced(),
                forkMarker(),
                branches(),
                epochIds(),
                newer(text(MEMBERSHIP), text(MEMBERSHIP_COPY)),
                position(),
                Map.copyOf(problems));
    }

    public long acceptedEpoch() {
        return epoch(ACCEPTED_EPOCH);
    }

    public long currentEpoch() {
        return epoch(CURRENT_EPOCH);
    }

    /** See {@link MemberRecord#committed}. */
    public @Nullable CommitMark committed() {
        return CommitMark.parse(text(COMMITTED)).orElse(null);
    }

    public Unsynced unsynced() {
        return Unsynced.parse(text(UNSYNCED));
    }

    /** See {@link MemberRecord#forkMarker}. */
    public String forkMarker() {
        return text(FORKED);
    }

    public Branches branches() {
        return Branches.parse(text(BRANCHES));
    }

    /** See {@link MemberRecord#epochIds}. */
    public EpochIds epochIds() {
        return EpochIds.parse(text(EPOCH_IDS));
    }

    /** Returns whether the epoch ids were saved while a snapshot was the newest one. */
    public boolean hasEpochIdsOf(long snapshotZxid) {
        return text(EPOCH_IDS).startsWith(Long.toHexString(snapshotZxid) + " ");
    }

    /** Returns the first copy of the membership, or an empty string. A running server keeps both copies equal. */
    public String membership() {
        return text(MEMBERSHIP);
    }

    public DurablePosition position() {
        return DurablePosition.parse(text(POSITION));
    }

    public AdmissionState admission() {
        return AdmissionState.parse(text(StoredValue.ADMISSION));
    }

    /** Returns whether a member of an ensemble has used the data. */
    public boolean wasMember() {
        return !text(CURRENT_EPOCH).isEmpty() || committed() != null;
    }

    /**
     * Saves the accepted epoch and then the current epoch. A crash in between leaves a server that has accepted an epoch but has not
     * taken part in it yet.
     */
    public void saveEpochs(long acceptedEpoch, long currentEpoch) {
        save(ACCEPTED_EPOCH, Long.toString(acceptedEpoch));
        save(CURRENT_EPOCH, Long.toString(currentEpoch));
    }

    public void saveCommitted(CommitMark mark) {
        save(COMMITTED, mark.text());
    }

    public void saveUnsynced(Unsynced mark) {
        save(UNSYNCED, mark.text());
    }

    /** Saves the fork marker of the history that ends with a zxid. */
    public void saveFork(Fork fork, long lastZxid) {
        save(FORKED, fork.text(lastZxid));
    }

    public void saveBranches(Branches branches) {
        save(BRANCHES, branches.text());
    }

    /** @param snapshotZxid the newest snapshot, or 0 */
    public void saveEpochIds(EpochIds ids, long snapshotZxid) {
        if (!ids.isEmpty()) {
            save(EPOCH_IDS, Long.toHexString(snapshotZxid) + " " + ids.text());
        } else if (!text(EPOCH_IDS).isEmpty()) {
            save(EPOCH_IDS, "");
        }
    }

    public void saveAdmission(AdmissionState state) {
        if (!state.text().equals(text(StoredValue.ADMISSION))) {
            save(StoredValue.ADMISSION, state.text());
        }
    }

    public void saveMembership(String text) {
        save(MEMBERSHIP, text);
    }

    public void savePosition(DurablePosition position) {
        writer.accept(POSITION.key(), position.text().getBytes(UTF_8));
    }

    /** Saves the first values of an empty storage. The sync mark comes first, so that no build takes a part of them for a history. */
    public void saveInitial(Map<String, byte[]> values) {
        new TreeMap<>(values).descendingMap().forEach(writer);
    }

    private void save(StoredValue stored, String text) {
        byte[] value = text.getBytes(UTF_8);
        if (!Arrays.equals(value, reader.apply(stored.key()))) {
            writer.accept(stored.key(), value);
        }
    }

    private long epoch(StoredValue stored) {
        String text = text(stored);
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /** Returns a value, or an empty string. */
    private String text(StoredValue stored) {
        byte[] value = reader.apply(stored.key());
        String text = value == null ? "" : new String(value, UTF_8).strip();
        if (value != null && !stored.isWellFormed(text)) {
            onMalformed.accept(stored);
            return "";
        }
        return text;
    }

    private static String newer(String membership, String copy) {
        int order = Long.compare(version(copy), version(membership));
        boolean copyIsNewer = order == 0 ? undecidedVersion(copy) > undecidedVersion(membership) : order > 0;
        return copyIsNewer ? copy : membership;
    }

    private static long version(String membership) {
        return membership.isEmpty() ? -1 : MembershipText.parse(membership).version();
    }

    private static long undecidedVersion(String membership) {
        return KnownMemberships.parseStored(membership).undecided().stream()
                .mapToLong(MembershipText::version)
                .max()
                .orElse(0);
    }
}
