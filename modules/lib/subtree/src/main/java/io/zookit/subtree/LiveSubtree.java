package io.zookit.subtree;

import io.zookit.model.ErrorCode;
import io.zookit.model.Stat;
import io.zookit.model.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Reads the stats of a live subtree. The result is not a snapshot. */
public final class LiveSubtree {
    private static final int BATCH = 1_000;

    private LiveSubtree() {}

    /** Visits each existing znode, parents first, without {@code /zookeeper} below the top. The stat is absent if an ACL hides it. */
    public static void forEach(ZnodeSession session, String top, Consumer<Reply<Stat>> visitor) {
        PendingNames pending = new PendingNames(Long.MAX_VALUE);
        pending.push(top);
        while (!pending.isEmpty()) {
            List<String> paths = pending.take(BATCH);
            List<String> parents = new ArrayList<>();
            session.stats(paths).forEachRemaining(reply -> {
                Stat stat = reply.ifReadable();
                boolean system = top.equals(ZnodePath.ROOT) && reply.path().equals(ZnodePath.ZOOKEEPER);
                if (reply.error() != ErrorCode.NO_NODE && !system) {
                    visitor.accept(reply);
                    if (stat != null && stat.numChildren() > 0) {
                        parents.add(reply.path());
                    }
                }
            });
            session.children(parents)
                    .forEachRemaining(reply -> pending.pushChildren(
                            reply.path(), Objects.requireNonNullElse(reply.unlessMissing(), List.of())));
        }
    }

    /** Returns a zxid after which no znode of a subtree was created, set or deleted. */
    public static long lastChangeZxid(ZnodeSession session, String top) {
        AtomicLong last = new AtomicLong(-1);
        forEach(session, top, reply -> {
            Stat stat = reply.value();
            last.accumulateAndGet(stat == null ? Long.MAX_VALUE : Math.max(stat.mzxid(), stat.pzxid()), Math::max);
        });
        // The deletion of the top has changed the children of the nearest ancestor that remains.
        for (String path = ZnodePath.parent(top); last.get() < 0; path = ZnodePath.parent(path)) {
            Reply<Stat> reply = session.stats(List.of(path)).next();
            Stat stat = reply.ifReadable();
            if (reply.error() != ErrorCode.NO_NODE || path.equals(ZnodePath.ROOT)) {
                last.set(stat == null ? Long.MAX_VALUE : stat.pzxid());
            }
        }
        return last.get();
    }
}
