package io.zookit.pipeline.connection;

import io.zookit.model.Id;
import io.zookit.monitoring.Asker;
import io.zookit.monitoring.ConnectionStatistics;
import io.zookit.operation.Caller;
import io.zookit.pipeline.auth.AuthVerdict;
import io.zookit.pipeline.auth.OpenExchange;
import io.zookit.pipeline.auth.Proofs;
import io.zookit.session.Session;
import io.zookit.spi.transport.Connection;
import io.zookit.spi.transport.PeerFacts;
import io.zookit.watch.WatchEventType;
import io.zookit.wire.JuteWriter;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection as the pipeline knows it. A comment names the owner of each group of fields: the connection's transport thread for
 * DECODE, the owner of the replicated state, and the scheme's thread for AUTHENTICATE. The owner of the state sets the phase while it is
 * {@link Phase#CONNECTING}, when the transport thread reads nothing. What is volatile is read by other threads too.
 */
public final class ClientConnection implements Caller, Asker {
    /** How far the conversation has come, for DECODE. */
    public enum Phase {
        /** Nothing was said yet: a word or a connect request comes. */
        NEW,
        /** The session is being decided, or credentials are looked at; nothing is read. */
        CONNECTING,
        /** Requests come. */
        OPEN,
        /** Nothing more is taken: the connection is about to close. */
        ENDED
    }

    private final int number;
    private final Connection transport;
    private final ReplyStage replies;
    private final long acceptedMillis;
    private volatile boolean closed;

    // DECODE
    private Phase phase = Phase.NEW;
    private long readNanos;
    private long receivedBytes;
    /** Whether so much of it waits that nothing more is read. Written by the owner of the state. */
    private volatile boolean overfull;
    /** Whether it has brought something for which there was no room. Set by DECODE, ended by the owner of the state. */
    private volatile boolean starved;

    // Owner of the state
    private @Nullable Session<ClientConnection> session;

    private int term;
    private int generation;
    private long leaseEndNanos = Long.MAX_VALUE;
    private long activeNanos;
    private boolean awaitsRenewal;
    private boolean answersReadOnlyByte;
    private int protocolVersion;
    private volatile List<Id> identities;
    /** Most connections prove nothing. */
    private @Nullable Proofs proofs;
    /** Most connections are idle, and have no need for one. */
    private @Nullable ArrayDeque<InFlight> waiting;

    private @Nullable JuteWriter output;
    private UnreadAnswers.@Nullable Ledger unread;
    private @Nullable HeldRequests held;
    private final ConnectionStatistics statistics = new ConnectionStatistics();
    private long waitingBytes;
    private boolean heard;
    private boolean letGo;
    private @Nullable ArrayDeque<InFlight> away;
    private long nextTouchMillis = Long.MIN_VALUE;

    // AUTHENTICATE, which has one step at a time
    private @Nullable OpenExchange exchange;

    /**
     * @param number counts the connections of this server
     */
    public ClientConnection(
            int number, Connection transport, ReplyStage replies, List<Id> identities, long acceptedMillis) {
        this.number = number;
        this.transport = transport;
        this.replies = replies;
        this.identities = identities;
        this.acceptedMillis = acceptedMillis;
    }

    /** The same in every run of a simulation, as is the order of sets of connections by that. */
    @Override
    public int hashCode() {
        return number;
    }

    @Override
    public Connection transport() {
        return transport;
    }

    public PeerFacts peer() {
        return transport.peer();
    }

    /**
     * It has shown certificates. They are known before anything it sends, and so before the owner of the state has something to decide for it.
     * Transport thread.
     */
    public void showed(List<Id> known) {
        identities = known;
    }

    /** When it was accepted, in milliseconds of the monotonic clock. */
    public long acceptedMillis() {
        return acceptedMillis;
    }

    /** Whether the other end is gone. Any thread. */
    @Override
    public boolean isClosed() {
        return closed;
    }

    public void markClosed() {
        closed = true;
    }

    public Phase phase() {
        return phase;
    }

    public void phase(Phase next) {
        phase = next;
    }

    /** When the bytes being decoded were read. */
    public long readNanos() {
        return readNanos;
    }

    public void readAt(long nanos) {
        readNanos = nanos;
    }

    /** Bytes of frames that were taken. Another thread may see a number from a moment ago. */
    public long receivedBytes() {
        return receivedBytes;
    }

    public void countBytes(int taken) {
        receivedBytes += taken;
    }

    /** Its session, {@code null} until one was opened or resumed. */
    @Nullable
    public Session<ClientConnection> session() {
        return session;
    }

    /**
     * It has a session from now on.
     *
     * @param term the term of the server's role in which this is so
     */
    public void session(Session<ClientConnection> opened, int term) {
        session = opened;
        this.term = term;
        generation = opened.generation();
    }

    /** Returns whether this is the latest connection of its session at this server, even if it has been closed since. */
    public boolean isLatest() {
        return session != null && session.generation() == generation;
    }

    /** Returns whether the session's lease covers a request that was received at this time, so that the server may respond to it. */
    public boolean hasLeaseAt(long receivedNanos) {
        return receivedNanos <= leaseEndNanos;
    }

    /** Sets the end of the lease on the monotonic clock. A connection needs no lease until this is called. */
    public void leaseEndNanos(long nanos) {
        leaseEndNanos = nanos;
    }

    /** Returns when the latest request, or the connect request, was processed, on the monotonic clock. */
    public long activeNanos() {
        return activeNanos;
    }

    public void activeNanos(long nanos) {
        activeNanos = nanos;
    }

    /** Returns whether the connection is queued for the next lease renewal. */
    public boolean awaitsRenewal() {
        return awaitsRenewal;
    }

    public void awaitsRenewal(boolean queued) {
        awaitsRenewal = queued;
    }

    /** The term of the server's role in which it got its session. */
    public int term() {
        return term;
    }

    /** What its client has asked for in its connect request and this server can do, by the bits of the protocol version. */
    public int protocolVersion() {
        return protocolVersion;
    }

    public void protocolVersion(int agreed) {
        protocolVersion = agreed;
    }

    /** Whether its connect request had a readOnly byte, so that the answer has one too. */
    public boolean answersReadOnlyByte() {
        return answersReadOnlyByte;
    }

    public void answersReadOnlyByte(boolean answers) {
        answersReadOnlyByte = answers;
    }

    @Override
    public long sessionId() {
        return session == null ? 0 : session.id();
    }

    @Override
    public List<Id> identities() {
        return proofs == null ? identities : proofs.identities();
    }

    /**
     * Takes in what it has proved.
     *
     * @return false when it has proved nothing that counts and is to be closed
     */
    public boolean prove(AuthVerdict verdict) {
        if (verdict.reason() != null) {
            return false;
        }
        if (proofs == null) {
            proofs = new Proofs(identities, verdict.grants());
        }
        if (proofs.add(verdict.proved(), verdict.lasts())) {
            return true;
        }
        verdict.log().accept("it has more identities than a client may have");
        return false;
    }

    /** The authentication that waits for its next step; {@code null} for none. */
    public @Nullable OpenExchange exchange() {
        return exchange;
    }

    public void exchange(@Nullable OpenExchange open) {
        exchange = open;
    }

    @Override
    public void event(WatchEventType type, String path, long zxid) {
        if (!closed) {
            replies.event(this, type, path, zxid);
        }
    }

    /** What was asked and not answered yet, in order. */
    public ArrayDeque<InFlight> waiting() {
        if (waiting == null) {
            waiting = new ArrayDeque<>(0);
        }
        return waiting;
    }

    /** How much of it there is. */
    public int waitingCount() {
        return waiting == null ? 0 : waiting.size();
    }

    /** Keeps nothing to wait in while nothing waits. */
    public void endWaiting() {
        if (waitingCount() == 0) {
            waiting = null;
        }
    }

    /** Replies and events written in this turn and not handed to the transport yet; {@code null} for none. */
    @Nullable
    JuteWriter output() {
        return output;
    }

    void output(@Nullable JuteWriter writer) {
        output = writer;
    }

    /** What it has been sent and has not taken; {@code null} while that is little. */
    public UnreadAnswers.@Nullable Ledger unread() {
        return unread;
    }

    public void unread(UnreadAnswers.@Nullable Ledger ledger) {
        unread = ledger;
    }

    /** Its requests that are not carried out yet, because it has not taken earlier answers; {@code null} for none. */
    public @Nullable HeldRequests held() {
        return held;
    }

    public void held(@Nullable HeldRequests requests) {
        held = requests;
    }

    /** Whether nothing more is to be read from it for now. Any thread. */
    public boolean isOverfull() {
        return overfull;
    }

    public void overfull(boolean now) {
        overfull = now;
    }

    /** It has brought something for which there is no room yet. Transport thread. */
    public void starved(boolean now) {
        starved = now;
    }

    /** Whether it is this server that does not listen to it, so that its silence says nothing. */
    public boolean isKeptWaiting() {
        return overfull || starved;
    }

    /** Counts what its reads that wait take; returns the sum. */
    long addWaitingBytes(int more) {
        waitingBytes += more;
        return waitingBytes;
    }

    /** What is counted for it. */
    public ConnectionStatistics statistics() {
        return statistics;
    }

    /** Whether something came from it in this turn. */
    public boolean isHeard() {
        return heard;
    }

    public void heard(boolean inThisTurn) {
        heard = inThisTurn;
    }

    /** Whether this server is done with it: what it still brings is not taken up. */
    public boolean isLetGo() {
        return letGo;
    }

    public void letGo() {
        letGo = true;
    }

    /** Its writes that the leader has not decided yet, in order; also in {@link #waiting}. */
    public ArrayDeque<InFlight> away() {
        if (away == null) {
            away = new ArrayDeque<>();
        }
        return away;
    }

    /** The client does not wait for them any more; returns how many there were. */
    public int forgetAway() {
        int count = away == null ? 0 : away.size();
        away = null;
        return count;
    }

    /** When the leader is to hear again that the session is alive, in milliseconds of the monotonic clock. */
    public long nextTouchMillis() {
        return nextTouchMillis;
    }

    public void nextTouchMillis(long millis) {
        nextTouchMillis = millis;
    }
}
