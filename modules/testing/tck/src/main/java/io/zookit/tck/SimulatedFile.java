package io.zookit.tck;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A file of a {@link SimulatedDisk}: its readable content, its durable content, and the changes between them. The
 * content is copy-on-write, so copying a disk is cheap. Guarded by the disk's lock.
 */
final class SimulatedFile {
    private static final int SECTOR_BYTES = 512;

    /** A write, or a truncation if {@code bytes} is null. */
    record Change(long offset, byte @Nullable [] bytes) {}

    private byte[] current;
    private byte[] durable;
    /** Whether {@link #current} is shared and must be copied before a change. */
    private boolean isShared = true;
    /** The content of the page cache before the {@link #changes}. It is not the array {@link #durable} if a force has lost data. */
    private byte[] cached;

    /** The changes that have reached the disk but were not forced. */
    private final List<Change> changes = new ArrayList<>();

    /** Creates a file with durable content. The array is never modified. */
    SimulatedFile(byte[] bytes) {
        current = bytes;
        durable = bytes;
        cached = bytes;
    }

    int length() {
        return current.length;
    }

    int read(ByteBuffer into, long offset) {
        int count = (int) Math.max(0, Math.min(into.remaining(), current.length - offset));
        into.put(current, (int) Math.min(offset, current.length), count);
        return count;
    }

    /** Writes bytes to the readable content. The change reaches the disk only when {@link #reached} is called. */
    Change write(byte[] bytes, long offset) {
        int end = (int) offset + bytes.length;
        if (offset == 0 && end >= current.length) {
            current = bytes;
            isShared = true;
            return new Change(offset, bytes);
        }
        if (isShared || current.length < end) {
            current = Arrays.copyOf(current, Math.max(current.length, end));
            isShared = false;
        }
        System.arraycopy(bytes, 0, current, (int) offset, bytes.length);
        return new Change(offset, bytes);
    }

    /** Truncates the readable content. The change reaches the disk only when {@link #reached} is called. */
    Change truncate(int length) {
        current = Arrays.copyOf(current, length);
        isShared = false;
        return new Change(length, null);
    }

    void reached(Change change) {
        changes.add(change);
    }

    /** Returns the currently readable content, to be passed to {@link #force}. */
    byte[] share() {
        isShared = true;
        return current;
    }

    /**
     * Makes the changes that have reached the disk durable.
     *
     * @param bytes the readable content at the time the force was requested
     */
    void force(byte[] bytes) {
        byte[] stored = hasLost() ? Arrays.copyOf(withChanges(durable), bytes.length) : bytes;
        durable = Arrays.equals(stored, bytes) ? bytes : stored;
        cached = bytes;
        changes.clear();
    }

    /** Simulates a failed force: some of the data becomes durable. As on Linux, the rest stays readable, but no later force stores it. */
    void failForce(Random random) {
        cached = withChanges(cached);
        durable = survivor(random.nextDouble(), random).durable;
        changes.clear();
    }

    private boolean hasLost() {
        return cached != durable;
    }

    /** Returns whether all bytes, except trailing zeros, are certain to survive power loss. */
    boolean isForced() {
        for (Change change : changes) {
            if (change.bytes() != null) {
                return false;
            }
        }
        return !hasLost();
    }

    byte[] content() {
        return current.clone();
    }

    void content(byte[] bytes) {
        current = bytes.clone();
        cached = durable;
        force(share());
    }

    /** Changes a byte. */
    void flip(int offset) {
        byte[] bytes = content();
        bytes[offset] ^= 0x55;
        content(bytes);
    }

    int indexOf(byte[] run) {
        return indexOf(current, run);
    }

    /** Returns the index of a byte sequence in an array, or -1 if it is absent. */
    static int indexOf(byte[] bytes, byte[] run) {
        for (int i = 0; i + run.length <= bytes.length; i++) {
            if (Arrays.equals(bytes, i, i + run.length, run, 0, run.length)) {
                return i;
            }
        }
        return -1;
    }

    /** Returns a copy of some content, with all changes that have reached the disk. */
    private byte[] withChanges(byte[] before) {
        byte[] bytes = before.clone();
        for (Change change : changes) {
            byte[] written = change.bytes();
            if (written == null) {
                bytes = Arrays.copyOf(bytes, (int) change.offset());
            } else {
                int offset = (int) change.offset();
                bytes = Arrays.copyOf(bytes, Math.max(bytes.length, offset + written.length));
                System.arraycopy(written, 0, bytes, offset, written.length);
            }
        }
        return bytes;
    }

    /**
     * Returns the file as the next process finds it after a kill. Unforced data that reached the disk is readable, but
     * is still not durable.
     */
    SimulatedFile afterKill() {
        SimulatedFile copy = new SimulatedFile(durable);
        copy.cached = cached;
        copy.current = changes.isEmpty() ? cached : withChanges(cached);
        copy.changes.addAll(changes);
        return copy;
    }

    /**
     * Returns a possible state after power loss.
     *
     * @param keep the probability that each change survives
     */
    SimulatedFile survivor(double keep, Random random) {
        if (changes.isEmpty() || keep == 0) {
            return new SimulatedFile(durable);
        }
        byte[] whole = withChanges(durable);
        return new SimulatedFile(keep == 1 ? whole : torn(whole.length, keep, random));
    }

    private byte[] torn(int newLength, double keep, Random random) {
        int length = durable.length;
        if (random.nextDouble() < keep) {
            // A file that has grown may end up with any length between the old and the new one, regardless of which
            // data survives.
            int grown = newLength - length;
            length = grown <= 0 || random.nextDouble() < keep ? newLength : length + random.nextInt(grown + 1);
        }
        byte[] bytes = Arrays.copyOf(durable, length);
        long first = length;
        long end = 0;
        for (Change change : changes) {
            byte[] written = change.bytes();
            if (written != null) {
                first = Math.min(first, change.offset());
                end = Math.max(end, change.offset() + written.length);
            }
        }
        for (int sector = (int) first / SECTOR_BYTES; (long) sector * SECTOR_BYTES < Math.min(end, length); sector++) {
            // Writes to one sector survive in order: if a write survives, so do all earlier writes to that sector.
            int applied = random.nextDouble() < keep ? changes.size() : random.nextInt(changes.size() + 1);
            for (Change change : changes.subList(0, applied)) {
                byte[] written = change.bytes();
                if (written != null) {
                    applySector(bytes, sector, change.offset(), written);
                }
            }
        }
        return bytes;
    }

    private static void applySector(byte[] bytes, int sector, long offset, byte[] written) {
        long start = Math.max(offset, (long) sector * SECTOR_BYTES);
        long end = Math.min(offset + written.length, Math.min(bytes.length, (sector + 1L) * SECTOR_BYTES));
        if (start < end) {
            System.arraycopy(written, (int) (start - offset), bytes, (int) start, (int) (end - start));
        }
    }
}
