package io.zookit.benchmarks;

import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the requests of the {@link FixedRateDriver}, and matches each response and watch event with its due time.
 *
 * <p>Each watched znode has one watcher, and is written only while the server has confirmed its watch. Every write must
 * therefore cause exactly one event, and the read that renews the watch must return the next version.
 *
 * <p>Thread-safe. The requests of a session must be sent in the order in which they were encoded.
 */
final class PendingRequests {
    private static final int EVENT_XID = -1;
    private static final int NODE_DATA_CHANGED = 3;
    private static final int ZXID_OFFSET = 4;
    private static final int ERROR_OFFSET = 12;
    private static final int BODY_OFFSET = 16;
    private static final int EVENT_PATH_OFFSET = BODY_OFFSET + 12;
    private static final int STAT_BYTES = 68;
    private static final int STAT_VERSION_OFFSET = 32;
    private static final int UNKNOWN_VERSION = -1;

    /** The watch of one session on one znode. */
    static final class Watch {
        private final int session;
        private final int znode;
        private int version = UNKNOWN_VERSION;
        private long writeDueNanos;

        Watch(int session, int znode) {
            this.session = session;
            this.znode = znode;
        }
    }

    /** @param watch the watch that the request sets, if any */
    private record Request(
            int xid,
            LatencyKind kind,
            long dueNanos,
            int responseBytes,
            @Nullable Watch watch) {}

    private static final class Session {
        final Queue<Request> requests = new ArrayDeque<>();
        /** The watches whose znode has been written, by path. */
        final Map<String, Watch> triggered = new HashMap<>();

        int lastXid;
    }

    private final TreeLoad tree;
    private final int servers;
    private final List<Session> sessions = new ArrayList<>();
    private final Queue<Watch> confirmed = new ArrayDeque<>();
    private LatencyRecording recording;
    private int responsesMissing;
    private int eventsMissing;
    private long lastZxid;

    /** @param servers the number of servers, to which the sessions are assigned round-robin */
    PendingRequests(TreeLoad tree, int sessionCount, int servers, LatencyRecording recording) {
        this.tree = tree;
        this.servers = servers;
        this.recording = recording;
        for (int number = 0; number < sessionCount; number++) {
            sessions.add(new Session());
        }
    }

    /** Replaces the recording. Nothing may be pending. */
    synchronized void recordIn(LatencyRecording next) {
        recording = next;
    }

    synchronized ByteBuffer read(int session, int znode, long dueNanos) {
        int xid = add(session, LatencyKind.READ, dueNanos, readResponseBytes(znode), null);
        return tree.request(Workload.GET, znode).putInt(RequestFrames.XID_OFFSET, xid);
    }

    /** Returns the read that sets or renews a watch. */
    synchronized ByteBuffer watch(Watch watch, long dueNanos) {
        int xid = add(watch.session, LatencyKind.READ, dueNanos, readResponseBytes(watch.znode), watch);
        return RequestFrames.getAndWatch(xid, tree.shape().path(watch.znode));
    }

    synchronized boolean canWrite() {
        return !confirmed.isEmpty();
    }

    /** Returns a write of the znode that has been watched for the longest time. Needs {@link #canWrite}. */
    synchronized ByteBuffer write(int session, long dueNanos) {
        Watch watch = confirmed.remove();
        watch.writeDueNanos = dueNanos;
        sessions.get(watch.session).triggered.put(tree.shape().path(watch.znode), watch);
        eventsMissing++;
        int xid = add(session, LatencyKind.WRITE, dueNanos, BODY_OFFSET + STAT_BYTES, null);
        return tree.request(Workload.SET, watch.znode).putInt(RequestFrames.XID_OFFSET, xid);
    }

    /** Records how late a request was sent. */
    synchronized void sent(int session, long dueNanos, long nowNanos) {
        recording.add(LatencyKind.DRIVER, session % servers, dueNanos, nowNanos);
    }

    /**
     * Records a response or an event.
     *
     * @param frame the bytes after the length
     * @return the watch that an event has ended. The event stays pending until the watch has been renewed
     * @throws ProtocolException if the frame reports an error, or is not one that the session waits for
     */
    synchronized @Nullable Watch received(int session, ByteBuffer frame, long nowNanos) throws ProtocolException {
        if (frame.limit() < BODY_OFFSET) {
            throw new ProtocolException("session %d received a frame of %d bytes".formatted(session, frame.limit()));
        }
        if (frame.getInt(0) == EVENT_XID) {
            return event(session, frame, nowNanos);
        }
        Request request = sessions.get(session).requests.poll();
        if (request == null
                || frame.getInt(0) != request.xid
                || frame.getInt(ERROR_OFFSET) != 0
                || frame.limit() != request.responseBytes) {
            throw new ProtocolException("session %d received xid %d with error %d and %d bytes, but waits for %s"
                    .formatted(
                            session,
                            frame.getInt(0),
                            frame.getInt(ERROR_OFFSET),
                            frame.limit(),
                            request == null ? "nothing" : request));
        }
        if (request.watch != null) {
            confirm(request.watch, frame.getInt(frame.limit() - STAT_BYTES + STAT_VERSION_OFFSET));
        }
        responsesMissing--;
        lastZxid = Math.max(lastZxid, frame.getLong(ZXID_OFFSET));
        recording.add(request.kind, session % servers, request.dueNanos, nowNanos);
        return null;
    }

    synchronized int responsesMissing() {
        return responsesMissing;
    }

    /** Returns the number of writes whose event has not arrived, or whose watch has not been renewed. */
    synchronized int eventsMissing() {
        return eventsMissing;
    }

    synchronized boolean isEmpty() {
        return responsesMissing == 0 && eventsMissing == 0;
    }

    /** Returns the highest zxid of all responses. */
    synchronized long lastZxid() {
        return lastZxid;
    }

    private Watch event(int session, ByteBuffer frame, long nowNanos) throws ProtocolException {
        String path = frame.limit() < EVENT_PATH_OFFSET
                ? ""
                : StandardCharsets.UTF_8
                        .decode(frame.position(EVENT_PATH_OFFSET))
                        .toString();
        Watch watch = sessions.get(session).triggered.remove(path);
        if (watch == null || frame.getInt(BODY_OFFSET) != NODE_DATA_CHANGED) {
            throw new ProtocolException("session %d received an unexpected event for '%s'".formatted(session, path));
        }
        recording.add(LatencyKind.EVENT, session % servers, watch.writeDueNanos, nowNanos);
        return watch;
    }

    private void confirm(Watch watch, int version) throws ProtocolException {
        if (watch.version != UNKNOWN_VERSION) {
            if (version != watch.version + 1) {
                throw new ProtocolException("%s has version %d after one write to version %d"
                        .formatted(tree.shape().path(watch.znode), version, watch.version));
            }
            eventsMissing--;
        }
        watch.version = version;
        confirmed.add(watch);
    }

    private int add(int session, LatencyKind kind, long dueNanos, int responseBytes, @Nullable Watch watch) {
        Session sender = sessions.get(session);
        sender.requests.add(new Request(++sender.lastXid, kind, dueNanos, responseBytes, watch));
        responsesMissing++;
        return sender.lastXid;
    }

    private int readResponseBytes(int znode) {
        return BODY_OFFSET + Integer.BYTES + tree.shape().valueBytes(znode) + STAT_BYTES;
    }
}
