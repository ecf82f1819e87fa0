package io.zookit.benchmarks;

import java.io.IOException;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The write path of the null server, with the messages of ZAB's broadcast phase. A follower forwards a write to the
 * leader, which proposes it to every follower. Each member logs it, and the leader commits the write when the leader
 * and one follower have synced it, which is a majority of the three members. One ACK and one COMMIT cover a whole
 * batch. Not thread-safe.
 */
final class NullReplica implements NullConnection.FrameHandler {
    private static final byte REQUEST = 1;
    private static final byte PROPOSAL = 2;

    /** A proposal for a request that the receiver forwarded. */
    private static final byte OWN_PROPOSAL = 3;

    private static final byte ACK = 4;
    private static final byte COMMIT = 5;

    /** Each message starts with its kind, a zxid and an opcode. */
    private static final int HEADER_BYTES = 13;

    private static final int ZXID_OFFSET = 1;
    private static final int TYPE_OFFSET = 9;

    private record Proposal(long zxid, boolean isOwn, int type, int writtenBytes) {}

    private final NullLog log;
    private final NullResponses responses;
    private final boolean isStandalone;
    private final List<NullConnection> followers = new ArrayList<>();
    private final ArrayDeque<Proposal> uncommitted = new ArrayDeque<>();
    private final ArrayDeque<NullConnection> waitingClients = new ArrayDeque<>();
    private @Nullable NullConnection leader;
    private long appended;
    private long synced;
    private long acknowledged;
    private long committed;

    NullReplica(NullLog log, NullResponses responses, boolean isStandalone) {
        this.log = log;
        this.responses = responses;
        this.isStandalone = isStandalone;
    }

    void follow(NullConnection leader) {
        this.leader = leader;
    }

    void addFollower(NullConnection follower) {
        followers.removeIf(connection -> !connection.isOpen());
        followers.add(follower);
    }

    boolean hasLostLeader() {
        return leader != null && !leader.isOpen();
    }

    /** Returns whether this member can commit writes. */
    boolean hasQuorum() {
        boolean hasQuorum = isStandalone || leader != null;
        for (NullConnection follower : followers) {
            hasQuorum |= follower.isOpen();
        }
        return hasQuorum;
    }

    /** Returns the mode as {@code srvr} reports it. */
    String mode() {
        if (isStandalone) {
            return "standalone";
        }
        return leader == null ? "leader" : "follower";
    }

    /** Submits a client's write, and holds the client's output until it is committed. */
    void submit(NullConnection client, int type, ByteBuffer input, int start, int length) throws IOException {
        client.hold();
        waitingClients.add(client);
        if (leader == null) {
            propose(null, type, input, start, length);
        } else {
            send(leader, REQUEST, 0, type, input, start, length);
        }
    }

    @Override
    public void onFrame(NullConnection peer, ByteBuffer input, int start, int length) throws IOException {
        byte kind = input.get(start);
        long zxid = input.getLong(start + ZXID_OFFSET);
        int type = input.getInt(start + TYPE_OFFSET);
        switch (kind) {
            case REQUEST -> propose(peer, type, input, start + HEADER_BYTES, length - HEADER_BYTES);
            case PROPOSAL, OWN_PROPOSAL ->
                append(zxid, kind == OWN_PROPOSAL, type, input, start + HEADER_BYTES, length - HEADER_BYTES);
            case ACK -> {
                acknowledged = Math.max(acknowledged, zxid);
                commitAcknowledged();
            }
            case COMMIT -> commit(zxid);
            default -> throw new ProtocolException("Unknown quorum message " + kind);
        }
    }

    /** Syncs all writes appended since the last call as one batch, and acknowledges them. */
    void sync() throws IOException {
        if (synced == appended) {
            return;
        }
        log.sync();
        synced = appended;
        if (leader == null) {
            commitAcknowledged();
        } else {
            header(leader, ACK, synced, 0, 0);
        }
    }

    private void propose(@Nullable NullConnection origin, int type, ByteBuffer input, int start, int length)
            throws IOException {
        long zxid = appended + 1;
        for (NullConnection follower : followers) {
            if (follower.isOpen()) {
                send(follower, follower.equals(origin) ? OWN_PROPOSAL : PROPOSAL, zxid, type, input, start, length);
            }
        }
        append(zxid, origin == null, type, input, start, length);
    }

    private void append(long zxid, boolean isOwn, int type, ByteBuffer input, int start, int length)
            throws IOException {
        appended = zxid;
        log.append(zxid, input, start, length);
        uncommitted.add(new Proposal(zxid, isOwn, type, NullResponses.writtenBytes(type, input, start)));
    }

    private void commitAcknowledged() {
        long zxid = isStandalone ? synced : Math.min(synced, acknowledged);
        if (zxid > committed) {
            for (NullConnection follower : followers) {
                if (follower.isOpen()) {
                    header(follower, COMMIT, zxid, 0, 0);
                }
            }
            commit(zxid);
        }
    }

    private void commit(long zxid) {
        committed = zxid;
        while (!uncommitted.isEmpty() && uncommitted.element().zxid <= zxid) {
            Proposal proposal = uncommitted.remove();
            responses.apply(proposal.type, proposal.writtenBytes);
            if (proposal.isOwn) {
                waitingClients.remove().release();
            }
        }
    }

    private static void send(
            NullConnection peer, byte kind, long zxid, int type, ByteBuffer input, int start, int length) {
        ByteBuffer output = header(peer, kind, zxid, type, length);
        output.put(output.position(), input, start, length).position(output.position() + length);
    }

    private static ByteBuffer header(NullConnection peer, byte kind, long zxid, int type, int bodyBytes) {
        ByteBuffer output = peer.output(Integer.BYTES + HEADER_BYTES + bodyBytes);
        return output.putInt(HEADER_BYTES + bodyBytes).put(kind).putLong(zxid).putInt(type);
    }
}
