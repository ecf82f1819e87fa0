package io.zookit.tree;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a listing of children: those whose hashes are in a range. The ranges of consecutive pages are adjacent, and the hash of a name never
 * changes, so a child appears at most once, however its table splits or merges in between.
 *
 * @param cursor an id of the salt and the start of the next range, in hexadecimal; empty after the last page
 */
public record PagedListing(List<String> names, String cursor) {
    /** A listing ends with the range that reaches this size. A range is no larger either, unless it has only one name or one hash. */
    public static final int BYTES = 128 << 10;

    /** Bounds the work for a sparse table, whose merges a snapshot has deferred. */
    private static final int RANGES_MAX = 32;

    private static final HexFormat HEX = HexFormat.of();

    /**
     * Lists the page at a cursor, which is empty for the first page.
     *
     * @param parent the znode at the path, or an earlier state of it, which takes time in proportion to all its children
     * @return the page, or {@code null} if the cursor is malformed or belongs to another salt
     */
    public static @Nullable PagedListing of(DataTree tree, String path, Znode parent, String cursor) {
        String saltId = saltId(tree.hashSalt());
        if (!cursor.isEmpty() && !(cursor.startsWith(saltId) && cursor.matches("[0-9a-f]{16}[0-7][0-9a-f]{7}"))) {
            return null;
        }
        long start = cursor.isEmpty() ? 0 : HexFormat.fromHexDigits(cursor.substring(saltId.length()));
        Znode current = tree.find(path);
        ChildTable table = current == null ? null : current.children();
        List<Znode> children = new ArrayList<>();
        long end = table == null ? ChildTable.END : collect(table, start, children);
        List<String> names = parent instanceof EarlierZnode
                ? parent.childNames().stream()
                        .filter(name -> {
                            int hash = tree.znodes().names.of(name, 0, name.length());
                            return hash >= start && hash < end;
                        })
                        .toList()
                : children.stream().map(Znode::name).toList();
        return new PagedListing(names, end == ChildTable.END ? "" : saltId + HEX.toHexDigits((int) end));
    }

    /** Adds the children of the next ranges, and returns the end of the last one. It is a round number, so it reveals no name's hash. */
    private static long collect(ChildTable table, long start, List<Znode> children) {
        long position = start;
        long bytes = 0;
        for (int ranges = 0; ranges < RANGES_MAX && bytes < BYTES && position < ChildTable.END; ranges++) {
            ChildPage page = table.page(position);
            long mask = (ChildTable.END >>> page.depth) - 1;
            List<Znode> range = page.between(position, position | mask, table.leaves);
            while (mask > 0 && range.size() > 1 && bytes(range) > BYTES) {
                mask >>>= 1;
                range = page.between(position, position | mask, table.leaves);
            }
            children.addAll(range);
            bytes += bytes(range);
            position = (position | mask) + 1;
        }
        return position;
    }

    private static long bytes(List<Znode> children) {
        return children.stream().mapToLong(Znode::nameLength).sum() + (long) Integer.BYTES * children.size();
    }

    /** Returns a digest of the salt. With the salt itself, a client could construct collisions. */
    private static String saltId(long salt) {
        try {
            byte[] bytes = ByteBuffer.allocate(Long.BYTES).putLong(salt).array();
            return HEX.formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, Long.BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every Java runtime supports SHA-256", impossible);
        }
    }
}
