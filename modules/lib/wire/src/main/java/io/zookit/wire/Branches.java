package io.zookit.wire;

import io.zookit.model.Zxid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The parts of a history that standalone servers have added to a member's data, oldest first. Each run of such a server starts a branch
 * of its own, because copies of one directory can continue differently under the same zxids. Two histories that have a zxid
 * in the same branch are equal up to that zxid. Immutable.
 */
public record Branches(List<Branch> all) {
    public static final Branches NONE = new Branches(List.of());

    /** Older branches are forgotten. A copy that ends in one of them then counts as a conflict. */
    private static final int COUNT_MAX = 64;

    private static final int HEX = 16;
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{1,8}):([0-9a-f]{1,16})-([0-9a-f]{1,16})(s?)");

    /**
     * The transactions of one run.
     *
     * @param id a checksum of the first transaction, which has a session id and a time
     * @param lastZxid the last zxid of the epoch until {@link #upTo} has recorded the end of the run
     * @param hasWrites false if no transaction is one of the {@link ClientWrites}
     */
    public record Branch(long id, long firstZxid, long lastZxid, boolean hasWrites) {
        private boolean contains(long zxid) {
            return firstZxid <= zxid && zxid <= lastZxid;
        }
    }

    /** Parses the result of {@link #text}. A malformed entry is skipped, since a missing branch only prevents a synchronization. */
    public static Branches parse(String text) {
        List<Branch> all = new ArrayList<>();
        for (Matcher entry = ENTRY.matcher(text); all.size() < COUNT_MAX && entry.find(); ) {
            all.add(new Branch(
                    Long.parseLong(entry.group(1), HEX),
                    Long.parseUnsignedLong(entry.group(2), HEX),
                    Long.parseUnsignedLong(entry.group(3), HEX),
                    entry.group(4).isEmpty()));
        }
        return new Branches(List.copyOf(all));
    }

    /** Returns the form that is stored and sent in votes. It has no line break. */
    public String text() {
        List<String> entries = new ArrayList<>();
        for (Branch branch : all) {
            entries.add(
                    "%x:%x-%x%s".formatted(branch.id, branch.firstZxid, branch.lastZxid, branch.hasWrites ? "" : "s"));
        }
        return String.join(" ", entries);
    }

    /** Ends the previous run, and adds one that starts with a transaction. */
    public Branches withRun(long zxid, ByteBuffer record) {
        List<Branch> next = new ArrayList<>(upTo(zxid - 1).all);
        next.add(new Branch(
                idOf(record), zxid, Zxid.of(Zxid.epoch(zxid), Zxid.COUNTER_MAX), ClientWrites.isWrite(record)));
        return new Branches(List.copyOf(next.subList(Math.max(0, next.size() - COUNT_MAX), next.size())));
    }

    /** Returns the id of a run that starts with a transaction. */
    public static long idOf(ByteBuffer record) {
        CRC32C id = new CRC32C();
        id.update(record.duplicate());
        return id.getValue();
    }

    /** Returns the zxid at which a history would end without its last runs, as far as those have no client write. */
    public long beforeRunsWithoutWrites(long lastZxid) {
        long zxid = lastZxid;
        for (int i = all.size() - 1;
                i >= 0 && !all.get(i).hasWrites && all.get(i).contains(zxid);
                i--) {
            zxid = all.get(i).firstZxid - 1;
        }
        return zxid;
    }

    /** Returns whether the end of the last run is not recorded yet. A member records it before it votes. */
    public boolean isLastRunOpen() {
        return !all.isEmpty() && Zxid.counter(all.getLast().lastZxid) == Zxid.COUNTER_MAX;
    }

    /** Records a client's write in the run that contains its zxid. */
    public Branches withWrite(long zxid) {
        return new Branches(all.stream()
                .map(run -> new Branch(run.id, run.firstZxid, run.lastZxid, run.hasWrites || run.contains(zxid)))
                .toList());
    }

    /**
     * Returns the branches of a history that ends with a zxid. A run whose end is unknown is dropped, as after a server that
     * ignores branches has continued the history in a later epoch.
     */
    public Branches upTo(long lastZxid) {
        List<Branch> kept = new ArrayList<>();
        for (Branch branch : all) {
            long end = Math.min(branch.lastZxid, lastZxid);
            if (branch.contains(end) && Zxid.counter(end) != Zxid.COUNTER_MAX) {
                kept.add(new Branch(branch.id, branch.firstZxid, end, branch.hasWrites));
            }
        }
        return new Branches(List.copyOf(kept));
    }

    /** Returns whether these branches prove that two histories are equal up to a zxid. */
    public boolean agreeAt(long zxid, Branches other) {
        return idAt(zxid).isPresent() && idAt(zxid).equals(other.idAt(zxid));
    }

    /** Returns whether these branches prove that two histories differ at a zxid, by more than runs without writes. */
    public boolean differAt(long zxid, Branches other) {
        return idAt(zxid).isPresent()
                && other.idAt(zxid).isPresent()
                && !agreeAt(zxid, other)
                && !lastWithWrites(zxid).equals(other.lastWithWrites(zxid));
    }

    private Optional<Branch> lastWithWrites(long zxid) {
        return all.stream()
                .filter(run -> run.hasWrites && run.firstZxid <= zxid)
                .reduce((earlier, later) -> later);
    }

    /** Returns the run that contains a zxid. */
    public Optional<Branch> at(long zxid) {
        return all.stream().filter(run -> run.contains(zxid)).findFirst();
    }

    private Optional<Long> idAt(long zxid) {
        return at(zxid).map(Branch::id);
    }
}
