package io.zookit.zab;

import io.zookit.wire.ElectionNotification;
import io.zookit.wire.PeerState;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * This server's standing vote, and the servers that can be told of it. It outlives the roles: a settled server still answers those that
 * look for a leader (fast leader election, as every server of an ensemble must play it).
 */
final class Election {
    /** The most servers without a vote whose questions are remembered. */
    private static final int ASKED_MAX = 256;

    /** The round of a question: before every round there is. */
    static final long NO_ROUND = 0;

    private record Asked(PeerState state, long round, long zxid, long peerEpoch, long millis) {}

    private final Core core;
    private final ElectionReach reach = new ElectionReach();

    /** What was asked last, by servers without a vote. */
    private final Map<Long, Asked> asked = new LinkedHashMap<>();

    /** Servers that have shown that they only observe. */
    private final SortedSet<Long> observing = new TreeSet<>();

    /** The origins of the histories of voters that hold committed data, as far as they tell; unknown ones as well. */
    private final Map<Long, Long> origins = new TreeMap<>();

    /** The voters among them whose history holds no client write. */
    private final SortedSet<Long> withoutWrites = new TreeSet<>();

    private long round;
    private Vote vote = new Vote(Membership.NO_SERVER, 0, 0);

    /** The configuration as it is sent with every vote; rebuilt when the membership is another one. */
    private byte[] config = {};

    private Membership configOf;
    private long configOrigin = HistoryOrigin.UNKNOWN;
    private boolean configCommitted;
    private String configFirstWrite = "";

    Election(Core core, Membership membership) {
        this.core = core;
        this.configOf = membership;
        this.config = membership.text().getBytes(StandardCharsets.UTF_8);
    }

    long round() {
        return round;
    }

    void round(long round) {
        this.round = round;
    }

    Vote vote() {
        return vote;
    }

    void vote(Vote vote) {
        this.vote = vote;
    }

    /** The epoch is established: from here the answers to those who look for a leader name it. */
    void established(long epoch) {
        vote = new Vote(vote.leader(), vote.zxid(), epoch);
    }

    boolean isLinked(long serverId) {
        return reach.isLinked(serverId);
    }

    void linkUp(long serverId) {
        reach.up(serverId, core.nowMillis());
    }

    void linkDown(long serverId) {
        reach.down(serverId);
    }

    /** What a vote says of the sender: without a candidate it is no voter, as far as it knows; one that can be elected is. */
    void heard(long serverId, ElectionNotification received) {
        reach.heard(serverId, core.nowMillis());
        boolean looks = received.state() == PeerState.LOOKING;
        if (received.state() == PeerState.OBSERVING || (looks && received.leader() == Membership.NO_SERVER)) {
            observes(serverId, true);
        } else if (received.leader() == serverId || !looks) {
            observes(serverId, false);
        }
    }

    /** A voter tells that it holds committed data, and its origin if it knows it; or that it holds none (any more). */
    void heardOrigin(long serverId, byte @Nullable [] told) {
        withoutWrites.remove(serverId);
        if (!HistoryOrigin.isTold(told)) {
            origins.remove(serverId);
        } else if (core.isVoter(serverId)) {
            origins.put(serverId, HistoryOrigin.in(told));
            if (!FirstWrite.in(told).exists()) {
                withoutWrites.add(serverId);
            }
        }
    }

    /** Whether a voter has told that it knows a transaction of its history to be committed. */
    boolean hasCommitted(long serverId) {
        return origins.containsKey(serverId);
    }

    /** Returns whether a voter has reported a history without client writes, which it is likely to discard. */
    boolean hasNoWrites(long serverId) {
        return withoutWrites.contains(serverId);
    }

    long originOf(long serverId) {
        return origins.getOrDefault(serverId, HistoryOrigin.UNKNOWN);
    }

    /**
     * Whether a voter holds committed data that began separately from the data of this server. Neither may ever take the other's history:
     * where zxids happen to be the same, they would mix.
     */
    boolean isStranger(long serverId) {
        long ours = core.floor.origin();
        long theirs = originOf(serverId);
        return ours != HistoryOrigin.UNKNOWN && theirs != HistoryOrigin.UNKNOWN && ours != theirs;
    }

    /** A server has shown that it observes, or that it follows. */
    void observes(long serverId, boolean observes) {
        if (!observes) {
            observing.remove(serverId);
        } else if (core.isVoter(serverId)) {
            observing.add(serverId);
        }
    }

    /**
     * Whether a server is of no use to a leader before it has the leader's history: an observer that is to be a voter, and has not heard
     * so. Its vote may be for the right one, but it will observe.
     */
    boolean onlyObserves(long serverId) {
        return core.membership().isObserver(serverId) && observing.contains(serverId);
    }

    void tell(long serverId) {
        tell(serverId, round);
    }

    private void tell(long serverId, long ofRound) {
        reach.told(serverId, core.nowMillis());
        PeerState state = core.role().state();
        core.effects.sendVote(
                serverId,
                new ElectionNotification(state, vote.leader(), vote.zxid(), ofRound, vote.peerEpoch(), config()));
    }

    /**
     * Whether a server without a vote gets an answer. The same question again, before a server that waits for the answer would repeat it, does not:
     * two servers that each take the other for a stranger would otherwise never stop.
     */
    boolean mayAnswer(long serverId, ElectionNotification vote) {
        long now = core.nowMillis();
        Asked last = asked.remove(serverId);
        Asked question = new Asked(vote.state(), vote.round(), vote.zxid(), vote.peerEpoch(), now);
        boolean repeated = last != null
                && last.equals(new Asked(vote.state(), vote.round(), vote.zxid(), vote.peerEpoch(), last.millis()))
                && now - last.millis() < core.settings.notificationMillisMin() / 2;
        asked.put(serverId, repeated ? last : question);
        if (asked.size() > ASKED_MAX) {
            asked.remove(asked.keySet().iterator().next());
        }
        return !repeated;
    }

    /** Tells every other voter that has a link. */
    void tellVoters() {
        for (long voter : core.voters()) {
            if (voter != core.settings.serverId() && reach.isLinked(voter)) {
                tell(voter);
            }
        }
    }

    /** A leader is looked for: voters that are silent from here on are asked, and dialed again. */
    void listen() {
        reach.listen(core.nowMillis());
    }

    /** Sees to links with all other voters that work. */
    void connectVoters() {
        for (long voter : core.voters()) {
            if (voter != core.settings.serverId() && reach.needsLink(voter, core.nowMillis())) {
                core.effects.connectElection(voter);
            }
        }
    }

    /**
     * Asks the voters that are silent by a vote of no round: every server answers a vote of an earlier round, and heeds it no further. So a
     * link that works is told from one that only looks whole.
     */
    void askSilent() {
        for (long voter : core.voters()) {
            if (reach.needsQuestion(voter, core.nowMillis())) {
                tell(voter, NO_ROUND);
            }
        }
    }

    private byte[] config() {
        Membership membership = core.membership();
        long origin = core.floor.origin();
        boolean committed = core.floor.zxid() != 0;
        String firstWrite =
                FirstWrite.of(core.log.firstWriteZxid(), core.floor.zxid()).comment();
        if (configOf != membership
                || configOrigin != origin
                || configCommitted != committed
                || !configFirstWrite.equals(firstWrite)) {
            configFirstWrite = firstWrite;
            configOf = membership;
            configOrigin = origin;
            configCommitted = committed;
            config = committed
                    ? HistoryOrigin.addTo(membership.text() + firstWrite, origin)
                    : membership.text().getBytes(StandardCharsets.UTF_8);
        }
        return config;
    }
}
