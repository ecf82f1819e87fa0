package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.Txn;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Reply;
import io.zookit.subtree.Write;
import io.zookit.subtree.ZnodeSession;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** A session with the tree of a {@link RecordedLog}, without access control. Other clients can act before each request. */
final class RecordedSession implements ZnodeSession {
    private static final long ID = 0x99;

    private final RecordedLog log;
    private final Consumer<String> beforeRequest;

    /** @param beforeRequest receives the path of the request */
    RecordedSession(RecordedLog log, Consumer<String> beforeRequest) {
        this.log = log;
        this.beforeRequest = beforeRequest;
    }

    @Override
    public Iterator<Reply<Stat>> stats(List<String> paths) {
        return read(paths, path -> log.tree.find(path).stat());
    }

    @Override
    public Iterator<Reply<byte[]>> data(List<String> paths) {
        return read(paths, path -> log.nodes().get(path).data());
    }

    @Override
    public Iterator<Reply<List<Acl>>> acls(List<String> paths) {
        return read(paths, path -> log.tree.find(path).acl());
    }

    @Override
    public Iterator<Reply<List<String>>> children(List<String> paths) {
        return read(
                paths,
                path -> log.nodes().tailMap(path, false).keySet().stream()
                        .filter(each -> ZnodePath.parent(each).equals(path))
                        .map(ZnodePath::name)
                        .toList());
    }

    private <T> Iterator<Reply<T>> read(List<String> paths, Function<String, T> value) {
        List<Reply<T>> replies = new ArrayList<>();
        for (String path : paths) {
            beforeRequest.accept(path);
            replies.add(
                    log.tree.find(path) == null
                            ? new Reply<>(path, ErrorCode.NO_NODE, null)
                            : new Reply<>(path, ErrorCode.OK, value.apply(path)));
        }
        return replies.iterator();
    }

    @Override
    public long sync() {
        return log.zxid;
    }

    @Override
    public List<ErrorCode> execute(List<List<Write>> transactions) {
        return transactions.stream().map(this::commit).toList();
    }

    private ErrorCode commit(List<Write> transaction) {
        beforeRequest.accept(znodePath(transaction.get(0)));
        List<Txn> parts = new ArrayList<>();
        Map<String, Stat> created = new HashMap<>();
        for (Write write : transaction) {
            ErrorCode error = write instanceof Write.Create create
                    ? prepareCreate(create, created, parts)
                    : prepare(write, stat(znodePath(write), created), parts);
            if (error != ErrorCode.OK) {
                return error;
            }
        }
        if (!parts.isEmpty()) {
            log.session = ID;
            log.write(parts.size() == 1 ? parts.get(0) : new Txn.Multi(parts));
        }
        return ErrorCode.OK;
    }

    private static String znodePath(Write write) {
        return write.path().replaceFirst("^" + RestorePaths.ROOT + "/[a-z]+/?", "/");
    }

    private Stat stat(String path, Map<String, Stat> created) {
        return log.tree.find(path) == null
                ? created.get(path)
                : log.tree.find(path).stat();
    }

    private ErrorCode prepareCreate(Write.Create create, Map<String, Stat> created, List<Txn> parts) {
        String path = znodePath(create);
        Stat parent = stat(ZnodePath.parent(path), created);
        if (parent == null || stat(path, created) != null) {
            return parent == null ? ErrorCode.NO_NODE : ErrorCode.NODE_EXISTS;
        }
        int wanted = RestorePaths.isReserved(create.path())
                ? ByteBuffer.wrap(create.data()).getInt()
                : 0;
        parts.add(new Txn.Create(
                OpCode.CREATE,
                path,
                create.data(),
                create.acl(),
                false,
                0,
                Math.max(wanted, SequenceNumbers.counter(parent) + 1)));
        created.put(path, new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0));
        return ErrorCode.OK;
    }

    private static ErrorCode prepare(Write write, Stat stat, List<Txn> parts) {
        String path = znodePath(write);
        boolean extended = RestorePaths.isReserved(write.path());
        if (stat == null) {
            return ErrorCode.NO_NODE;
        }
        if (write instanceof Write.SetData set) {
            parts.add(new Txn.SetData(OpCode.SET_DATA, path, set.data(), Math.max(stat.version() + 1, set.version())));
            return extended
                    ? (set.version() < 0 ? ErrorCode.BAD_ARGUMENTS : ErrorCode.OK)
                    : match(set.version(), stat.version());
        }
        if (write instanceof Write.SetAcl set) {
            parts.add(new Txn.SetAcl(path, set.acl(), stat.aversion() + 1));
            return match(set.aversion(), stat.aversion());
        }
        if (write instanceof Write.Delete delete) {
            parts.add(new Txn.Delete(OpCode.DELETE, path));
            return stat.numChildren() > 0 ? ErrorCode.NOT_EMPTY : match(delete.version(), stat.version());
        }
        return match(((Write.Check) write).version(), extended ? (int) stat.czxid() : stat.version());
    }

    private static ErrorCode match(int expected, int actual) {
        return expected == Write.ANY_VERSION || expected == actual ? ErrorCode.OK : ErrorCode.BAD_VERSION;
    }
}
