package io.zookit.tree;

import io.zookit.model.Acl;
import io.zookit.tree.RecentChanges.Change;
import io.zookit.tree.RecentChanges.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch of recent tree changes, serialized into one byte array that is reused after the changes are evicted. This
 * avoids one object per change. Such objects would live for several seconds, and the garbage collector would spend much
 * of its time copying those objects under write load.
 */
final class ChangePage {
    /** The header of a change: the zxid, the kind, two 16-bit indexes into {@link #acls}, and the length of the path. */
    private static final int HEADER_BYTES = Long.BYTES + 1 + 2 * Integer.BYTES;

    private static final int ZXID = 0;
    private static final int KIND = Long.BYTES;
    private static final int ACL = KIND + 1;
    private static final int PATH_BYTES = ACL + Integer.BYTES;

    private final ByteBuffer changes;

    /** The ACLs of the changes. Consecutive changes with the same shared ACL use one entry. */
    private final List<List<Acl>> acls = new ArrayList<>(List.of(Acl.OPEN_UNSAFE));

    private int aclBytes;
    private long lastZxid;

    private ChangePage(int bytes) {
        changes = ByteBuffer.allocate(bytes);
    }

    /** Returns an empty page of the given size, enlarged if necessary to hold one change of the given path. */
    static ChangePage of(int bytes, String path) {
        return new ChangePage(Math.max(bytes, bytesOf(path)));
    }

    private static int bytesOf(String path) {
        return HEADER_BYTES + NameBytes.length(path, 0, path.length());
    }

    /** Returns whether a change of the given path fits into this page. */
    boolean hasRoom(String path) {
        int bytesMax = HEADER_BYTES + path.length() * NameBytes.CHARACTER_BYTES_MAX;
        // Compute the exact length only if the upper bound does not fit.
        return (changes.remaining() >= bytesMax || changes.remaining() >= bytesOf(path))
                && aclBytes < changes.capacity();
    }

    /** Appends a change. The caller must have checked {@link #hasRoom}. */
    void add(long zxid, Kind kind, String path, AclTable.SharedAcl acl, AclTable.SharedAcl parentAcl) {
        int start = changes.position();
        int end = NameBytes.write(path, 0, path.length(), changes.array(), start + HEADER_BYTES);
        changes.putLong(zxid)
                .put(codeOf(kind))
                .putChar(indexOf(acl))
                .putChar(indexOf(parentAcl))
                .putInt(end - start - HEADER_BYTES);
        changes.position(end);
        lastZxid = zxid;
    }

    private char indexOf(AclTable.SharedAcl acl) {
        for (int i = acls.size() - 1; i >= Math.max(0, acls.size() - 2); i--) {
            if (acls.get(i) == acl.list) {
                return (char) i;
            }
        }
        acls.add(acl.list);
        aclBytes += acl.bytes;
        return (char) (acls.size() - 1);
    }

    private static byte codeOf(Kind kind) {
        return switch (kind) {
            case CREATED -> 1;
            case DELETED -> 2;
            case DATA_CHANGED -> 3;
        };
    }

    private static Kind kindOf(byte code) {
        return switch (code) {
            case 1 -> Kind.CREATED;
            case 2 -> Kind.DELETED;
            default -> Kind.DATA_CHANGED;
        };
    }

    /** Removes all changes. */
    void clear() {
        changes.clear();
        acls.subList(1, acls.size()).clear();
        aclBytes = 0;
    }

    /** Returns the zxid of the newest change. */
    long lastZxid() {
        return lastZxid;
    }

    /** Returns the approximate memory use of this page. */
    int bytes() {
        return changes.capacity() + aclBytes;
    }

    /** Returns the offset after the newest change. The oldest change is at offset 0. */
    int end() {
        return changes.position();
    }

    /** Returns the offset of the change that follows the one at the given offset. */
    int next(int place) {
        return place + HEADER_BYTES + changes.getInt(place + PATH_BYTES);
    }

    /** Returns the zxid of the change at an offset. */
    long zxid(int place) {
        return changes.getLong(place + ZXID);
    }

    /** Decodes the change at an offset. */
    Change change(int place) {
        String path = NameBytes.text(changes.array(), place + HEADER_BYTES, changes.getInt(place + PATH_BYTES));
        return new Change(
                zxid(place),
                kindOf(changes.get(place + KIND)),
                path,
                acls.get(changes.getChar(place + ACL)),
                acls.get(changes.getChar(place + ACL + Character.BYTES)));
    }
}
