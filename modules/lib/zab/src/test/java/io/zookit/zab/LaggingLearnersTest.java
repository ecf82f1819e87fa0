package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** How a leader treats followers that reach the limit of their lag. Each follower's link has its server id. */
class LaggingLearnersTest {
    private static final Pattern NEEDS_RESPONSE = Pattern.compile("to (\\d+): (PING|PROPOSAL) (.*)");

    private final Transcript leader = new Transcript();
    private final List<String> effects = new ArrayList<>();

    /** The responses that each follower has yet to send, oldest first. */
    private final Map<Integer, Queue<String>> owed = new HashMap<>();

    private int proposals;

    @Test
    void twoPausedFollowersShareOneReservation() {
        lead(5, "free 7000");
        writeUntilCommitsWait(2, 3);
        play("time 20");
        assertEquals(List.of("reserve 1372", "commit 1/4"), take("reserve", "commit", "close"));
    }

    @Test
    void silentFollowersAreDisconnectedOneAtATime() {
        lead(5, "free 0");
        writeUntilCommitsWait(2, 3);
        play("time 100");
        assertEquals(List.of("close 4: is too slow"), take("commit", "close"));
        play("time 20");
        assertEquals(List.of("close 5: is too slow", "commit 1/4"), take("commit", "close"));
    }

    @Test
    void aFollowerThatTheQuorumNeedsStaysWhenClientsNeedItsMemory() {
        lead(3, "free 7000");
        writeUntilCommitsWait(2);
        play("time 20");
        assertEquals(List.of("reserve 1372"), take("reserve"));
        play("free 1000", "cut 2", "time 300");
        assertEquals(List.of(), take("close", "role"));
    }

    @Test
    void aFollowerThatDelaysEveryCommitIsDisconnectedAfterTheSyncLimit() {
        lead(3, "free 0");
        writeUntilCommitsWait(2);
        for (int millis = 50; millis < 1000; millis += 50) {
            play("time 50");
            respondThroughNextPing(3);
            write(2);
        }
        play("time 40");
        assertEquals(List.of(), take("close"));
        play("time 20");
        assertEquals(List.of("close 3: is too slow"), take("close"));
    }

    @Test
    void aDelayedCommitOfTheLastZxidEndsTheRoleOnce() {
        lead(3, "counter 4");
        writeUntilCommitsWait(2);
        play("time 100");
        assertEquals(
                List.of(
                        "close 3: is too slow",
                        "commit 1/4",
                        "role LOOKING epoch 1 leader -",
                        "close 2: this server does not lead any more"),
                take("close", "commit", "role"));
    }

    /** Makes server 1 the leader of all voters. */
    private void lead(int voters, String options) {
        play("server 1 of " + "1 2 3 4 5".substring(0, 2 * voters - 1) + " link 4000 " + options, "start");
        for (int id = 2; id <= voters; id++) {
            play("vote " + id + " LOOKING 1 0/0 round 1 epoch 0");
        }
        for (int id = 2; id <= voters; id++) {
            play("learner " + id, "from " + id + " FOLLOWERINFO accepted 0 server " + id);
            owed.put(id, new ArrayDeque<>());
        }
        play("saved 1 0");
        owed.keySet().forEach(id -> play("from " + id + " ACKEPOCH 0/0 current 0"));
        play("saved 1 1");
        owed.keySet().forEach(id -> play("from " + id + " ACK 1/0"));
    }

    /** Proposes four transactions. The last one is durable on a quorum, but waits for the other followers. */
    private void writeUntilCommitsWait(int... responsive) {
        for (int i = 0; i < 4; i++) {
            write(responsive);
        }
        assertEquals(List.of("commit 1/1", "commit 1/2", "commit 1/3"), take("commit"));
    }

    private void write(int... responsive) {
        proposals++;
        play("propose 1/" + proposals + " 2000", "appended 1/" + proposals);
        for (int id : responsive) {
            while (!owed.get(id).isEmpty()) {
                play(owed.get(id).remove());
            }
        }
    }

    private void respondThroughNextPing(int id) {
        String response;
        do {
            response = owed.get(id).remove();
            play(response);
        } while (!response.contains("PONG"));
    }

    private void play(String... events) {
        for (String event : events) {
            leader.play(event).lines().skip(1).map(String::strip).forEach(this::record);
        }
    }

    private void record(String effect) {
        effects.add(effect.replaceFirst(": \\d+ bytes are unconfirmed", ""));
        Matcher message = NEEDS_RESPONSE.matcher(effect);
        if (message.matches()) {
            String response = message.group(2).equals("PING") ? " PONG " : " ACK ";
            owed.get(Integer.valueOf(message.group(1))).add("from " + message.group(1) + response + message.group(3));
        }
    }

    /** Returns the effects since the last call that start with one of the words. */
    private List<String> take(String... words) {
        List<String> taken = effects.stream()
                .filter(effect -> List.of(words).contains(effect.substring(0, effect.indexOf(' '))))
                .toList();
        effects.clear();
        return taken;
    }
}
