package io.zookit.pipeline.replica;

import io.zookit.pipeline.arrival.AskedWord;
import io.zookit.pipeline.arrival.RequestRing;
import io.zookit.pipeline.arrival.TakenTime;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.log.LogQueue;
import io.zookit.pipeline.schedule.OwnerInbox;
import io.zookit.pipeline.schedule.TurnTimer;
import io.zookit.pipeline.state.ReplicaState;
import io.zookit.spi.ServerClock;

/**
 * One round of the thread that owns the state: apply what was committed, take what was requested, look at the time, and let everything
 * out at once. What is proposed in a round goes to the log together, and what is written to a connection leaves together.
 *
 * <p>Stages and steps call one such round a turn ({@code turnBegins}). For {@code Turns} a turn can have several rounds.
 */
public final class OwnerRound {
    private final Stages stages;
    private final ReplicaState state;
    private final OwnerInbox inbox;
    private final RequestRing arrivals;
    private final TakenTime takenTime;
    private final LogQueue logQueue;
    private final TurnTimer timer;
    private final ServerClock clock;
    private final Runnable ended;

    /**
     * @param ended told at the end of each round
     */
    public OwnerRound(
            Stages stages, OwnerInbox inbox, RequestRing arrivals, LogQueue logQueue, TurnTimer timer, Runnable ended) {
        this.stages = stages;
        this.state = stages.server().state();
        this.clock = stages.server().clock();
        this.inbox = inbox;
        this.arrivals = arrivals;
        this.takenTime = new TakenTime(arrivals);
        this.logQueue = logQueue;
        this.timer = timer;
        this.ended = ended;
    }

    /** Does everything that can be done now. The caller has the turn. */
    public void work() {
        long nowMillis = begin();
        applyCommitted();
        stages.ensemble().leader().work();
        stages.requests().hold().work(nowMillis, stages.route()::route);
        stages.prepare().resumeAuthentications();
        stages.role().changes().work(nowMillis);
        answerWords();
        takeRequests();
        takenTime.taken();
        forgetGone();
        lookAtTheTime(nowMillis);
        stages.words().goOn();
        logQueue.publish();
        stages.replies().flush();
        resumeStarved();
        stages.storage().snapshots().turnEnds(nowMillis);
        timer.at(nextDeadlineMillis(nowMillis));
        ended.run();
    }

    private long begin() {
        long nowMillis = clock.monotonicMillis();
        takenTime.roundBegins(nowMillis);
        stages.answers().turnBegins(clock.monotonicNanos());
        stages.sessions().all().turnBegins(nowMillis);
        stages.storage().freeSpace().turnBegins(nowMillis);
        return nowMillis;
    }

    /**
     * The inbox is emptied before the watermark of the commits is read. So everything that was committed before a learner sent a request is
     * applied here before that request is taken up.
     */
    private void applyCommitted() {
        inbox.empty();
        stages.apply().applyUpTo(stages.requests().commit().committedZxid());
    }

    /** A word becomes no transaction, so it waits for nothing. */
    private void answerWords() {
        AskedWord next;
        while ((next = stages.arrival().decode().askedWords().poll()) != null) {
            stages.prepare().take(next);
        }
    }

    private void takeRequests() {
        if (takesRequests()) {
            arrivals.take(event -> {
                stages.prepare().take(event);
                return takesRequests();
            });
        }
    }

    /**
     * As long as there are credits for another transaction: a full log ring is felt by the clients, not waited for here. So is it when there is no
     * leader for a moment.
     */
    private boolean takesRequests() {
        return stages.propose().hasCredit() && !stages.role().changes().clientsWait();
    }

    private void forgetGone() {
        ClientConnection gone;
        while ((gone = stages.accept().gone().peek()) != null
                && stages.requests().hold().finish(gone, stages.route()::route)) {
            stages.accept().gone().remove();
            state.watches().removeAll(gone);
            stages.statistics().countGone(gone.receivedBytes(), gone.session() != null);
            stages.sessions().all().disconnected(gone);
        }
    }

    private void lookAtTheTime(long nowMillis) {
        stages.sessions().all().touchHeard();
        stages.sessions().leases().work(nowMillis);
        stages.sessions().all().expire(takenTime.millis());
        stages.role().sweep().work(nowMillis);
        stages.role().readOnly().work(nowMillis);
        stages.arrival().handshakes().closeLate(nowMillis);
        stages.arrival().authenticate().denyLate(nowMillis, stages.replies());
    }

    /** In their order, also while others always have more to write: a ping may be among what they bring. */
    private void resumeStarved() {
        ClientConnection waiting;
        long room = arrivals.room();
        while ((takesRequests() || room-- > 0)
                && (waiting = stages.arrival().decode().starved().poll()) != null) {
            listenAgain(waiting);
        }
        while (stages.arrival().inFlight().hasRoom()
                && (waiting = stages.arrival().decode().large().poll()) != null) {
            listenAgain(waiting);
        }
    }

    private static void listenAgain(ClientConnection starved) {
        starved.starved(false);
        starved.transport().resumeReading();
    }

    private long nextDeadlineMillis(long nowMillis) {
        long sessions = Math.min(
                takenTime.isBehind() ? Long.MAX_VALUE : stages.sessions().all().nextDeadlineMillis(),
                stages.sessions().leases().nextDeadlineMillis());
        long handshakes = stages.arrival().handshakes().nextDeadlineMillis();
        long verdicts = stages.arrival().authenticate().nextDeadlineMillis();
        long upkeep = Math.min(
                stages.role().sweep().nextDeadlineMillis(),
                stages.storage().snapshots().nextDeadlineMillis(nowMillis));
        long leader = Math.min(
                stages.role().readOnly().nextDeadlineMillis(),
                stages.role().changes().nextDeadlineMillis());
        long words = Math.min(
                stages.words().nextDeadlineMillis(nowMillis),
                stages.requests().hold().nextDeadlineMillis(nowMillis));
        return Math.min(Math.min(leader, Math.min(upkeep, words)), Math.min(sessions, Math.min(handshakes, verdicts)));
    }
}
