package io.zookit.console;

import io.zookit.export.ByteSource;
import io.zookit.export.ExportException;
import io.zookit.export.ExportReader;
import io.zookit.export.SubtreeEntry;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.SavedZnode;
import java.util.Iterator;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * An uploaded export and its target. The server holds the whole file in memory, because its lines may be in any order, and only its end shows
 * that it is complete. Thread-safe. Any method may throw {@link RefusedException}.
 */
final class ImportFile {
    /** Suffices for 1 MB of data in any encoding. */
    private static final int LINE_BYTES_MAX = 4 << 20;

    /** The approximate memory that the index and a preview need for a znode, without the characters of its path. */
    private static final int ZNODE_BYTES = 400;

    private static final long BYTES_MAX = Math.min(ResponseLimits.NAMES_BYTES, 1 << 30);

    private final String top;
    private final boolean withAcl;
    private final LongPredicate memory;

    // All guarded by this.
    private final byte[] content;
    private int receivedBytes;
    private @Nullable ExportReader reader;

    private volatile long heldBytes;

    /**
     * @param top the path that the top of the exported subtree gets
     * @param withAcl whether to apply the ACLs of the file; otherwise new znodes get the open ACL, and existing ones keep theirs
     * @param memory decides whether the server has a number of bytes to spare
     */
    ImportFile(String top, boolean withAcl, int fileBytes, LongPredicate memory) {
        if (fileBytes < 0) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "size is out of range");
        }
        this.top = top;
        this.withAcl = withAcl;
        this.memory = memory;
        reserve(fileBytes);
        this.content = new byte[fileBytes];
    }

    private synchronized void reserve(long bytes) {
        if (bytes > BYTES_MAX - heldBytes || !memory.test(bytes)) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE, "the file needs more memory than the console has; use zkCli.sh cp");
        }
        heldBytes += bytes;
    }

    String top() {
        return top;
    }

    boolean withAcl() {
        return withAcl;
    }

    long heldBytes() {
        return heldBytes;
    }

    /**
     * Appends a part, unless it has been received already. A browser repeats a request whose response was lost.
     *
     * @param offset the position of the part in the file, or -1 if it is not known
     */
    synchronized void append(int offset, byte[] part) {
        if (offset >= 0 && offset < receivedBytes) {
            return;
        }
        if (part.length > content.length - receivedBytes) {
            throw new RefusedException(RefusedException.BAD_REQUEST, "the file is longer than announced");
        }
        System.arraycopy(part, 0, content, receivedBytes, part.length);
        receivedBytes += part.length;
    }

    long znodeCount() {
        return validated().znodeCount();
    }

    /** Returns the znodes at their target paths, parents first. */
    Iterator<SavedZnode> znodes() {
        Iterator<SubtreeEntry> entries = validated().entries();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return entries.hasNext();
            }

            @Override
            public SavedZnode next() {
                SubtreeEntry entry = entries.next();
                return SavedZnode.persistent(
                        ZnodePath.resolve(top, entry.relativePath()), entry.data(), entry.acl(), entry.counter());
            }
        };
    }

    /** Returns the number of the line that defines a target path. */
    long lineOf(String path) {
        return validated().lineOf(ZnodePath.relativize(top, path));
    }

    private synchronized ExportReader validated() {
        if (reader == null) {
            if (receivedBytes < content.length) {
                throw new RefusedException(RefusedException.BAD_REQUEST, "the upload is incomplete");
            }
            ExportReader opened = open();
            long bytes = 0;
            for (Iterator<SubtreeEntry> entries = opened.entries(); entries.hasNext(); ) {
                SubtreeEntry entry = entries.next();
                String problem = problem(entry);
                if (problem != null) {
                    throw new RefusedException(
                            RefusedException.BAD_REQUEST,
                            "line " + opened.lineOf(entry.relativePath()) + " " + problem);
                }
                bytes += ZNODE_BYTES + 2L * (top.length() + entry.relativePath().length());
            }
            reserve(bytes);
            reader = opened;
        }
        return reader;
    }

    private ExportReader open() {
        try {
            return new ExportReader(ByteSource.of(content), LINE_BYTES_MAX, BYTES_MAX - heldBytes);
        } catch (ExportException invalid) {
            throw invalid.isTooLarge()
                    ? new RefusedException(RefusedException.TOO_LARGE, invalid.getMessage() + "; use zkCli.sh cp")
                    : new RefusedException(RefusedException.BAD_REQUEST, String.valueOf(invalid.getMessage()));
        }
    }

    private @Nullable String problem(SubtreeEntry entry) {
        if (Znodes.isSystem(ZnodePath.resolve(top, entry.relativePath()))) {
            return "would write to " + ZnodePath.ZOOKEEPER + ", which belongs to the server";
        }
        if (withAcl && entry.acl().isEmpty()) {
            return "has no ACL; add one, such as world:anyone:cdrwa, or import without ACLs";
        }
        if (withAcl && entry.acl().stream().anyMatch(SavedZnode::isMasked)) {
            return "has an ACL with a hidden password hash; export as a user with the ADMIN permission, or import without ACLs";
        }
        return null;
    }
}
