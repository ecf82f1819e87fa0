package io.zookit.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.Id;
import io.zookit.model.Permissions;
import io.zookit.model.RestorePaths;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/** A session with a tree on the heap. Only the first entry of an ACL is evaluated, and it applies to every client. */
final class MemorySession implements ZnodeSession {
    /** Whether {@link RestorePaths} and TTL znodes are supported. ZooKeeper in its default configuration has neither. */
    boolean extensions = true;

    /** If set, the result of every transaction. */
    ErrorCode writeError;

    int statsRead;
    int roundTrips;

    private final NavigableMap<String, Znode> znodes = new TreeMap<>();
    private final Map<String, Runnable> concurrentWrites = new HashMap<>();

    /** The previous state of each znode that the current transaction has changed, or {@code null} if it was missing. */
    private final Map<String, Znode> undo = new HashMap<>();

    private long zxid;

    private static final class Znode implements Cloneable {
        byte[] data;
        List<Acl> acl = Acl.OPEN_UNSAFE;
        long owner;
        long czxid;
        long mzxid;
        long pzxid;
        int version;
        int aversion;
        int counter;
        int children;

        Stat stat() {
            int length = data == null ? 0 : data.length;
            return new Stat(
                    czxid, mzxid, 0, 0, version, 2 * counter - children, aversion, owner, length, children, pzxid);
        }

        boolean permits(int permissions) {
            return (acl.get(0).permissions() & permissions) == permissions;
        }

        Znode copy() {
            try {
                return (Znode) clone();
            } catch (CloneNotSupportedException impossible) {
                throw new AssertionError(impossible);
            }
        }
    }

    MemorySession() {
        znodes.put("/", new Znode());
    }

    static List<Acl> allBut(int permissions) {
        return List.of(new Acl(Permissions.ALL & ~permissions, Id.ANYONE));
    }

    /** Creates the znodes, or sets their data. */
    void put(String data, String... paths) {
        for (String path : paths) {
            require(
                    znodes.containsKey(path)
                            ? new Write.SetData(path, data.getBytes(UTF_8), Write.ANY_VERSION)
                            : new Write.Create(path, data.getBytes(UTF_8), Acl.OPEN_UNSAFE));
        }
    }

    void createEphemeral(String path) {
        put("ephemeral", path);
        znodes.get(path).owner = 0x12;
    }

    void setAcl(String path, List<Acl> acl) {
        require(new Write.SetAcl(path, acl, Write.ANY_VERSION));
    }

    void delete(String path) {
        require(new Write.Delete(path, Write.ANY_VERSION));
    }

    private void require(Write write) {
        assertEquals(ErrorCode.OK, execute(write), write::toString);
    }

    /** Runs the writes of another client once, just before the next transaction that writes a path. */
    void beforeWriteTo(String path, Runnable writes) {
        concurrentWrites.put(path, writes);
    }

    Stat stat(String path) {
        return znodes.get(path).stat();
    }

    List<Acl> acl(String path) {
        return znodes.get(path).acl;
    }

    int counter(String path) {
        return znodes.get(path).counter;
    }

    /** Returns the paths and the data of all znodes but the root. */
    String content() {
        Map<String, String> content = new TreeMap<>();
        znodes.tailMap("/", false)
                .forEach((path, znode) -> content.put(path, znode.data == null ? null : new String(znode.data, UTF_8)));
        return content.toString();
    }

    @Override
    public Iterator<Reply<Stat>> stats(List<String> paths) {
        statsRead += paths.size();
        return read(paths, this::stat);
    }

    @Override
    public Iterator<Reply<byte[]>> data(List<String> paths) {
        return read(paths, path -> znodes.get(path).data);
    }

    @Override
    public Iterator<Reply<List<Acl>>> acls(List<String> paths) {
        return read(paths, this::acl);
    }

    @Override
    public Iterator<Reply<List<String>>> children(List<String> paths) {
        return read(
                paths,
                path -> znodes.tailMap(path, false).keySet().stream()
                        .takeWhile(each -> each.startsWith(path))
                        .filter(each -> ZnodePath.parent(each).equals(path))
                        .map(ZnodePath::name)
                        .toList());
    }

    private <T> Iterator<Reply<T>> read(List<String> paths, Function<String, T> value) {
        List<Reply<T>> replies = new ArrayList<>();
        for (String path : paths) {
            ErrorCode error = access(path, Permissions.READ);
            replies.add(new Reply<>(path, error, error == ErrorCode.OK ? value.apply(path) : null));
        }
        return replies.iterator();
    }

    private ErrorCode access(String path, int permissions) {
        Znode znode = znodes.get(path);
        return znode == null ? ErrorCode.NO_NODE : znode.permits(permissions) ? ErrorCode.OK : ErrorCode.NO_AUTH;
    }

    @Override
    public long sync() {
        return zxid;
    }

    @Override
    public List<ErrorCode> execute(List<List<Write>> transactions) {
        roundTrips += transactions.isEmpty() ? 0 : 1;
        return transactions.stream()
                .map(each -> writeError == null ? commit(each) : writeError)
                .toList();
    }

    private ErrorCode commit(List<Write> transaction) {
        transaction.stream()
                .map(write -> concurrentWrites.remove(write.path()))
                .filter(Objects::nonNull)
                .forEach(Runnable::run);
        zxid++;
        undo.clear();
        for (Write write : transaction) {
            ErrorCode error = apply(write);
            if (error != ErrorCode.OK) {
                undo.forEach((path, before) -> znodes.compute(path, (same, after) -> before));
                return error;
            }
        }
        return ErrorCode.OK;
    }

    private ErrorCode apply(Write write) {
        boolean extended = extensions && RestorePaths.isReserved(write.path());
        String path = extended ? write.path().replaceFirst("^" + RestorePaths.ROOT + "/[a-z]+/?", "/") : write.path();
        if (write instanceof Write.Create create) {
            return create(path, create, extended);
        } else if (write instanceof Write.SetData set) {
            return setData(path, set, extended);
        } else if (write instanceof Write.SetAcl set) {
            return change(access(path, Permissions.ADMIN), path, znode -> znode.aversion, set.aversion(), znode -> {
                znode.acl = set.acl();
                znode.aversion++;
            });
        } else if (write instanceof Write.Delete delete) {
            return delete(path, delete.version());
        }
        int expected = ((Write.Check) write).version();
        return change(
                access(path, Permissions.READ),
                path,
                znode -> extended ? (int) znode.czxid : znode.version,
                expected,
                znode -> {});
    }

    private ErrorCode create(String path, Write.Create create, boolean raisesCounter) {
        if (create.mode().hasTtl() && !extensions) {
            return ErrorCode.UNIMPLEMENTED;
        }
        ErrorCode error = access(ZnodePath.parent(path), Permissions.CREATE | (raisesCounter ? Permissions.ADMIN : 0));
        if (error != ErrorCode.OK || znodes.containsKey(path)) {
            return error == ErrorCode.OK ? ErrorCode.NODE_EXISTS : error;
        }
        Znode parent = edit(ZnodePath.parent(path));
        if (EphemeralOwner.isSession(parent.owner)) {
            return ErrorCode.NO_CHILDREN_FOR_EPHEMERALS;
        }
        parent.counter = Math.max(
                parent.counter + 1,
                raisesCounter ? ByteBuffer.wrap(create.data()).getInt() : 0);
        parent.children++;
        parent.pzxid = zxid;
        Znode znode = edit(path);
        znode.data = create.data();
        znode.acl = create.acl();
        znode.czxid = znode.mzxid = znode.pzxid = zxid;
        znode.owner = create.mode().hasTtl()
                ? EphemeralOwner.ofTtl(create.ttlMillis())
                : create.mode() == CreateMode.CONTAINER ? EphemeralOwner.CONTAINER : EphemeralOwner.PERSISTENT;
        return ErrorCode.OK;
    }

    private ErrorCode setData(String path, Write.SetData set, boolean raisesVersion) {
        if (raisesVersion && set.version() < 0) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        ErrorCode access = access(path, Permissions.WRITE | (raisesVersion ? Permissions.ADMIN : 0));
        return change(
                access, path, znode -> znode.version, raisesVersion ? Write.ANY_VERSION : set.version(), znode -> {
                    znode.data = set.data();
                    znode.mzxid = zxid;
                    znode.version = Math.max(znode.version + 1, set.version());
                });
    }

    private ErrorCode delete(String path, int version) {
        ErrorCode access =
                znodes.containsKey(path) ? access(ZnodePath.parent(path), Permissions.DELETE) : ErrorCode.NO_NODE;
        ErrorCode error = change(access, path, znode -> znode.version, version, znode -> {});
        if (error != ErrorCode.OK) {
            return error;
        }
        Znode parent = edit(ZnodePath.parent(path));
        parent.children--;
        parent.pzxid = zxid;
        return znodes.remove(path).children > 0 ? ErrorCode.NOT_EMPTY : ErrorCode.OK;
    }

    /** Changes a znode if the access is permitted and the version matches. */
    private ErrorCode change(
            ErrorCode access, String path, ToIntFunction<Znode> version, int expected, Consumer<Znode> change) {
        if (access != ErrorCode.OK) {
            return access;
        }
        if (expected != Write.ANY_VERSION && expected != version.applyAsInt(znodes.get(path))) {
            return ErrorCode.BAD_VERSION;
        }
        change.accept(edit(path));
        return ErrorCode.OK;
    }

    /** Returns a znode, or a new one, whose changes are undone if the transaction fails. */
    private Znode edit(String path) {
        if (!undo.containsKey(path)) {
            undo.put(path, znodes.containsKey(path) ? znodes.get(path).copy() : null);
        }
        return znodes.computeIfAbsent(path, missing -> new Znode());
    }
}
