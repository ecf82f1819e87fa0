package io.zookit.assembly.faults;

import io.zookit.tck.internal.FileDamage;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Damage to one file of a member. The file is changed in place, because a running member may be appending to it. */
public record FileFault(Part part, Change change, int choice) {
    /** Turns a digit into a letter. An epoch that becomes another number is undetectable. */
    private static final int FLIPPED_BIT = 0x40;

    /** Repeated entries are more likely. */
    private static final List<Part> PARTS =
            List.of(Part.NEWEST_LOG, Part.NEWEST_LOG, Part.ANY_LOG, Part.NEWEST_SNAPSHOT, Part.VALUE);

    public enum Part {
        NEWEST_LOG,
        ANY_LOG,
        NEWEST_SNAPSHOT,
        VALUE
    }

    /** Offsets refer to the content before any preallocated zeros. */
    public enum Change {
        FLIP_AT_START,
        FLIP_IN_MIDDLE,
        FLIP_AT_END,
        TRUNCATION,
        ZEROED_BLOCK,
        DELETION,
        /** Restores an earlier content, or empties a file that has had no other. */
        OLDER_COPY
    }

    /** Returns the damage for a {@link Fault#choice}. 0 flips a bit at the start of the newest log. */
    static FileFault of(int choice) {
        int changes = Change.values().length;
        return new FileFault(
                PARTS.get(choice / changes % PARTS.size()),
                Change.values()[choice % changes],
                choice / changes / PARTS.size());
    }

    /** Damages a file, and returns a description of the damage. */
    public String apply(MemberFiles files, Map<Path, byte[]> earlier) throws IOException {
        Path file = select(files);
        byte[] content = Files.readAllBytes(file);
        int used = FileDamage.usedLength(content);
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            switch (change) {
                case FLIP_AT_START -> flip(open, content, 0);
                case FLIP_IN_MIDDLE -> flip(open, content, used / 2);
                case FLIP_AT_END -> flip(open, content, used - 1);
                case TRUNCATION -> open.setLength(used / 2);
                case ZEROED_BLOCK -> {
                    int start = FileDamage.blockStart(used / 2);
                    open.seek(start);
                    open.write(new byte[Math.min(FileDamage.BLOCK_BYTES, used - start)]);
                }
                case DELETION -> Files.delete(file);
                case OLDER_COPY -> {
                    byte[] older = earlier.getOrDefault(file, content);
                    open.write(older, 0, Arrays.equals(older, content) ? 0 : older.length);
                    open.setLength(open.getFilePointer());
                }
            }
        }
        return change + " of " + file.getParent().getFileName() + "/" + file.getFileName();
    }

    private Path select(MemberFiles files) {
        boolean mayLeaveANumber = change == Change.OLDER_COPY || change == Change.TRUNCATION;
        List<Path> candidates = switch (part) {
            case NEWEST_LOG -> files.newestFirst("log").subList(0, 1);
            case ANY_LOG -> files.newestFirst("log");
            case NEWEST_SNAPSHOT -> files.newestFirst("snapshot").subList(0, 1);
            case VALUE ->
                files.values().stream()
                        .filter(file -> !(mayLeaveANumber && file.toString().endsWith("Epoch")))
                        .toList();
        };
        return candidates.get(choice % candidates.size());
    }

    private static void flip(RandomAccessFile file, byte[] content, int offset) throws IOException {
        file.seek(offset);
        file.write(content[offset] ^ FLIPPED_BIT);
    }

    @Override
    public String toString() {
        return change + " of " + part;
    }
}
