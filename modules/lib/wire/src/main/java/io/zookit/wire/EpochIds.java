package io.zookit.wire;

import io.zookit.model.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the recent epochs of a history, oldest first. After a restore, epoch numbers and zxids can repeat, but ids do not. Two
 * histories with the same id for an epoch are equal up to its first transaction. Any epoch may be missing from the list, so only an
 * entry proves something. Immutable.
 */
public record EpochIds(List<Entry> all) {
    public static final EpochIds NONE = new EpochIds(List.of());

    /** Denotes no transaction, and is above every zxid. */
    public static final long NO_ZXID = Long.MAX_VALUE;

    /** Older epochs are forgotten. */
    public static final int COUNT_MAX = 64;

    private static final int HEX = 16;
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{1,8}):([0-9a-f]{1,16}):([0-9a-f]{1,16})");

    /**
     * An epoch that has a transaction.
     *
     * @param id a hash of the header of the first transaction, which has a session id and a time
     * @param previousZxid an upper bound for the zxid before that transaction
     */
    public record Entry(long epoch, long id, long previousZxid) {
        public long firstZxid() {
            return Zxid.of(epoch, 1);
        }
    }

    /** Parses the result of {@link #text}, and skips everything else. */
    public static EpochIds parse(String text) {
        List<Entry> all = new ArrayList<>();
        for (Matcher entry = ENTRY.matcher(text); all.size() < COUNT_MAX && entry.find(); ) {
            all.add(new Entry(
                    Long.parseLong(entry.group(1), HEX),
                    Long.parseUnsignedLong(entry.group(2), HEX),
                    Long.parseUnsignedLong(entry.group(3), HEX)));
        }
        return new EpochIds(List.copyOf(all));
    }

    /** Returns the form that is stored and sent in votes. It has no line break. */
    public String text() {
        List<String> entries = new ArrayList<>();
        for (Entry entry : all) {
            entries.add(String.join(
                    ":",
                    Long.toHexString(entry.epoch),
                    Long.toHexString(entry.id),
                    Long.toHexString(entry.previousZxid)));
        }
        return String.join(" ", entries);
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** Returns the first zxid of the newest listed epoch, or 0. */
    public long newestZxid() {
        return isEmpty() ? 0 : all.getLast().firstZxid();
    }

    /** Adds an epoch that follows the listed ones. */
    public EpochIds with(Entry entry) {
        List<Entry> next = new ArrayList<>(all.subList(Math.max(0, all.size() + 1 - COUNT_MAX), all.size()));
        next.add(entry);
        return new EpochIds(List.copyOf(next));
    }

    /** Returns the entries of a history that ends with a zxid. */
    public EpochIds upTo(long lastZxid) {
        return new EpochIds(
                all.stream().filter(entry -> entry.firstZxid() <= lastZxid).toList());
    }

    /** Returns the first zxid at which another history is proven to have a different transaction, or {@link #NO_ZXID}. */
    public long firstRivalZxid(EpochIds other) {
        long shared = lastSharedZxid(other);
        for (Entry entry : all) {
            if (entry.firstZxid() > shared && other.find(entry.epoch) != null) {
                return entry.firstZxid();
            }
        }
        return NO_ZXID;
    }

    /** Returns whether another history is proven to have ended the epoch of one of this history's zxids earlier, or to have skipped it. */
    public boolean isSkippedBy(EpochIds other, long zxid) {
        // A zxid with counter 0 marks the start of an epoch, and is in no log.
        if (Zxid.counter(zxid) == 0 || zxid <= lastSharedZxid(other)) {
            return false;
        }
        for (Entry entry : other.all) {
            if (entry.previousZxid < zxid && zxid < entry.firstZxid()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the zxid up to which the ids prove that two histories are equal, or 0. */
    private long lastSharedZxid(EpochIds other) {
        long shared = 0;
        for (Entry entry : all) {
            Entry theirs = other.find(entry.epoch);
            if (theirs != null && theirs.id == entry.id) {
                shared = entry.firstZxid();
            }
        }
        return shared;
    }

    private @Nullable Entry find(long epoch) {
        for (Entry entry : all) {
            if (entry.epoch == epoch) {
                return entry;
            }
        }
        return null;
    }
}
