package io.zookit.history;

import io.zookit.model.Acl;
import io.zookit.model.CreateMode;
import io.zookit.model.EphemeralOwner;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.RestorePaths;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.ZnodePath;
import io.zookit.spi.storage.HistoryException;
import io.zookit.spi.transport.ByteReceiver;
import io.zookit.spi.transport.Connection;
import io.zookit.wire.JuteReader;
import io.zookit.wire.JuteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Recreates deleted znodes. This class runs inside a server but acts as an ordinary client, so permissions, quotas and
 * the audit log apply. Existing znodes keep their data and ACLs. The number of outstanding requests is limited, so that
 * other clients are not delayed.
 */
public final class Undelete {
    private static final int WINDOW_REQUESTS = 100;
    private static final int WINDOW_BYTES = 256 * 1024;
    private static final int PATHS_MAX = 100;

    /**
     * The size threshold for large data. Large data is sent in a separate setData request, because a create request
     * also carries the ACL and could exceed {@code jute.maxbuffer}.
     */
    private static final int LARGE_BYTES = 900_000;

    private static final String TEMPORARY_CHILD = "zookit-undelete-counter";

    /**
     * The result of an undelete or of its dry run.
     *
     * @param paths the paths of the first few created znodes
     */
    public record Result(long created, long existing, List<String> paths, List<String> notes) {}

    private final InProcessSession session;
    private final List<PastZnode> created = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private long existing;
    private long notRaised;

    private Undelete(InProcessSession session) {
        this.session = session;
    }

    /**
     * Recreates the znodes of a subtree that do not exist, or only counts them.
     *
     * @param connect opens an in-process connection
     * @throws HistoryException if the server rejects a create
     */
    public static Result run(
            Function<ByteReceiver, Connection> connect,
            String scheme,
            byte[] credentials,
            PastSubtree subtree,
            boolean dryRun) {
        try (InProcessSession session = new InProcessSession(connect)) {
            session.open(scheme, credentials);
            return new Undelete(session).run(subtree, dryRun);
        }
    }

    private Result run(PastSubtree subtree, boolean dryRun) {
        List<PastZnode> all = new ArrayList<>(subtree.restorable());
        all.addAll(subtree.ancestors().values());
        all.sort(Comparator.comparing(PastZnode::path));
        List<PastZnode> missing = new ArrayList<>();
        each(all, this::sendExists, (znode, response) -> {
            if (response.error() == ErrorCode.NO_NODE.code()) {
                missing.add(znode);
            } else if (subtree.znodes().containsKey(znode.path())) {
                existing++;
            }
        });
        if (existing > 0) {
            notes.add(
                    existing
                            + " znodes exist again and are left alone, even if their data differs. Use zkTool.sh undelete to compare or overwrite them.");
        }
        if (dryRun) {
            created.addAll(missing);
        } else {
            for (List<PastZnode> window : windows(missing)) {
                create(window);
            }
            raiseCounters(all);
        }
        if (notRaised > 0) {
            notes.add(
                    notRaised + " data versions or sequence counters could not be restored. That requires all"
                            + " permissions on the znode, room in its quota, a leader that supports it, and that no other client writes the znode first.");
        }
        List<String> paths =
                created.stream().limit(PATHS_MAX).map(PastZnode::path).toList();
        return new Result(created.size(), existing, paths, notes);
    }

    private void create(List<PastZnode> window) {
        int first = created.size();
        each(window, this::sendCreate, (znode, response) -> {
            if (response.error() == ErrorCode.NODE_EXISTS.code()) {
                existing++;
            } else {
                requireSuccess(znode, response);
                created.add(znode);
            }
        });
        List<PastZnode> fresh = created.subList(first, created.size());
        Set<String> raised = new HashSet<>();
        each(
                fresh.stream().filter(znode -> versionToRaise(znode) > 0).toList(),
                this::sendVersion,
                (znode, response) -> {
                    long failures = notRaised;
                    countFailure(znode, response);
                    if (notRaised == failures) {
                        raised.add(znode.path());
                    }
                });
        each(
                fresh.stream().filter(Undelete::isLarge).toList(),
                znode -> sendData(znode, raised.contains(znode.path()) ? versionToRaise(znode) : 0),
                (znode, response) -> {
                    if (response.error() == ErrorCode.BAD_VERSION.code()) {
                        notes.add(znode.path() + " was changed by another client, and keeps the newer data.");
                    } else {
                        requireSuccess(znode, response);
                    }
                });
    }

    /**
     * Raises the sequence counters of the znodes to their values before the deletion. Must run last, because creating
     * the children also advances the sequence counters.
     */
    private void raiseCounters(List<PastZnode> all) {
        List<PastZnode> low = new ArrayList<>();
        List<PastZnode> parents =
                all.stream().filter(znode -> znode.stat().cversion() > 0).toList();
        each(parents, this::sendExists, (znode, response) -> {
            if (response.error() == ErrorCode.OK.code()
                    && SequenceNumbers.counter(response.body().readStat())
                            < znode.stat().cversion()) {
                low.add(znode);
            }
        });
        each(low, this::sendCounter, this::countFailure);
    }

    private void each(
            List<PastZnode> znodes, Consumer<PastZnode> send, BiConsumer<PastZnode, InProcessSession.Response> handle) {
        for (List<PastZnode> window : windows(znodes)) {
            window.forEach(send);
            window.forEach(znode -> handle.accept(znode, session.receive()));
        }
    }

    private static List<List<PastZnode>> windows(List<PastZnode> znodes) {
        List<List<PastZnode>> windows = new ArrayList<>();
        for (int start = 0, end = 0; start < znodes.size(); start = end) {
            for (long bytes = 0; end < znodes.size() && end - start < WINDOW_REQUESTS && bytes < WINDOW_BYTES; end++) {
                bytes += znodes.get(end).heapBytes();
            }
            windows.add(znodes.subList(start, end));
        }
        return windows;
    }

    private void requireSuccess(PastZnode znode, InProcessSession.Response response) {
        if (response.error() != ErrorCode.OK.code()) {
            ErrorCode code = Arrays.stream(ErrorCode.values())
                    .filter(each -> each.code() == response.error())
                    .findFirst()
                    .orElse(ErrorCode.SYSTEM_ERROR);
            throw new HistoryException(
                    HistoryException.Reason.REJECTED,
                    "Cannot restore " + znode.path() + ": " + code + " (" + response.error() + "). "
                            + (code == ErrorCode.NO_AUTH ? "Use the superuser's credentials. " : "")
                            + (code == ErrorCode.API_ERROR ? "The data limit is reached, or disk space is low. " : "")
                            + "The znodes created so far remain, and the undelete can be repeated.");
        }
    }

    /**
     * Counts a multi that failed to raise a sequence counter or data version. The response header reports success even
     * for a rejected multi, so this method also checks whether the first result has the type ERROR.
     */
    private void countFailure(PastZnode znode, InProcessSession.Response response) {
        JuteReader body = response.body();
        if (response.error() != ErrorCode.OK.code() || body.readInt() == OpCode.ERROR.code()) {
            notRaised++;
        }
    }

    private static boolean isLarge(PastZnode znode) {
        return znode.heapBytes() > LARGE_BYTES;
    }

    /**
     * Returns the data version to set when a znode is recreated. For large data it is one less than the original
     * version, because the separate setData request increments it.
     */
    private static int versionToRaise(PastZnode znode) {
        return znode.stat().version() - (isLarge(znode) ? 1 : 0);
    }

    private void sendExists(PastZnode znode) {
        session.send(OpCode.EXISTS, request -> {
            request.writeString(znode.path());
            request.writeBoolean(false);
        });
    }

    private void sendCreate(PastZnode znode) {
        long owner = znode.stat().ephemeralOwner();
        byte[] data = isLarge(znode) ? null : znode.data();
        List<Acl> acl = znode.acl().isEmpty() ? Acl.OPEN_UNSAFE : znode.acl();
        if (EphemeralOwner.isTtl(owner)) {
            session.send(OpCode.CREATE_TTL, request -> {
                writeCreate(request, znode.path(), data, acl, CreateMode.PERSISTENT_WITH_TTL);
                request.writeLong(EphemeralOwner.ttlMillis(owner));
            });
        } else if (owner == EphemeralOwner.CONTAINER) {
            session.send(
                    OpCode.CREATE_CONTAINER,
                    request -> writeCreate(request, znode.path(), data, acl, CreateMode.CONTAINER));
        } else {
            session.send(
                    OpCode.CREATE, request -> writeCreate(request, znode.path(), data, acl, CreateMode.PERSISTENT));
        }
    }

    private void sendData(PastZnode znode, int version) {
        session.send(OpCode.SET_DATA, request -> writeSetData(request, znode.path(), znode.data(), version));
    }

    private void sendVersion(PastZnode znode) {
        session.send(OpCode.MULTI, request -> {
            // Raising the version writes the data, so it must fail if another client has written since the create.
            writePartHeader(request, OpCode.CHECK);
            request.writeString(znode.path());
            request.writeInt(0);
            writePartHeader(request, OpCode.SET_DATA);
            String path = RestorePaths.of(RestorePaths.VERSION, znode.path());
            writeSetData(request, path, isLarge(znode) ? null : znode.data(), versionToRaise(znode));
            writePartHeader(request, null);
        });
    }

    private void sendCounter(PastZnode znode) {
        String child = ZnodePath.child(znode.path(), TEMPORARY_CHILD);
        byte[] counter = ByteBuffer.allocate(Integer.BYTES)
                .putInt(znode.stat().cversion())
                .array();
        session.send(OpCode.MULTI, request -> {
            writePartHeader(request, OpCode.CREATE);
            String path = RestorePaths.of(RestorePaths.COUNTER, child);
            writeCreate(request, path, counter, Acl.OPEN_UNSAFE, CreateMode.PERSISTENT);
            writePartHeader(request, OpCode.DELETE);
            request.writeString(child);
            request.writeInt(-1);
            writePartHeader(request, null);
        });
    }

    private static void writeCreate(
            JuteWriter request, String path, byte @Nullable [] data, List<Acl> acl, CreateMode mode) {
        request.writeString(path);
        request.writeBuffer(data);
        request.writeAcls(acl);
        request.writeInt(mode.flag());
    }

    private static void writeSetData(JuteWriter request, String path, byte @Nullable [] data, int version) {
        request.writeString(path);
        request.writeBuffer(data);
        request.writeInt(version);
    }

    /** Writes the header of one operation of a multi, or ends the multi if the operation is {@code null}. */
    private static void writePartHeader(JuteWriter request, @Nullable OpCode operation) {
        request.writeInt(operation == null ? -1 : operation.code());
        request.writeBoolean(operation == null);
        request.writeInt(-1);
    }
}
