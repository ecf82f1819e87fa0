package io.zookit.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.Consumer;

/**
 * The events that lead a node into a state, in the notation of {@link Transcript}. Immutable, so that many assertions can
 * each try one further event in the same state.
 */
record NodeHistory(String events) {

    /** Returns server 2, which has elected server 3 and is dialing it as link -1. */
    static NodeHistory dialingFollower(String options) {
        return new NodeHistory("server 2 of 1 2 3 +4 log 1/3 accepted 1 current 1 " + options)
                .then("start", "up 3", "vote 3 LOOKING 3 1/3 round 1 epoch 1");
    }

    /** Returns that follower once it has accepted epoch 2. */
    static NodeHistory acceptedFollower(String options) {
        return dialingFollower(options).then("leader -1", "from -1 LEADERINFO 2", "saved 2 1");
    }

    static NodeHistory servingFollower(String options) {
        return acceptedFollower(options)
                .then("from -1 DIFF 1/3", "from -1 NEWLEADER 2", "saved 2 2", "from -1 UPTODATE");
    }

    /** Returns server 3, which server 1 has elected and connected to as link 5. */
    static NodeHistory electedLeader(String options) {
        return new NodeHistory("server 3 of 1 2 3 +4 log 1/20 accepted 1 current 1 " + options)
                .then("start", "up 1", "vote 1 LOOKING 3 1/20 round 1 epoch 1", "learner 5");
    }

    /** Returns that leader once it serves epoch 2 with server 1. */
    static NodeHistory servingLeader(String options) {
        return electedLeader(options)
                .then("from 5 FOLLOWERINFO accepted 1 server 1", "saved 2 1", "from 5 ACKEPOCH 1/20 current 1")
                .then("saved 2 2", "from 5 ACK 2/0");
    }

    NodeHistory then(String... more) {
        return new NodeHistory(events + "\n" + String.join("\n", more));
    }

    /** Returns the effects of one further event. */
    List<String> effectsOf(String event) {
        Transcript transcript = new Transcript();
        transcript.play(events);
        return transcript.play(event).lines().skip(1).map(String::strip).toList();
    }

    /** Returns the effects of further calls that have no notation. */
    List<String> effectsOf(Consumer<ZabNode> calls) {
        Transcript transcript = new Transcript();
        transcript.play(events);
        return transcript.effectsOf(calls);
    }

    /** Asserts that an event has, among others, an effect that starts with a text. */
    void assertEffect(String event, String start) {
        List<String> effects = effectsOf(event);
        assertTrue(effects.stream().anyMatch(effect -> effect.startsWith(start)), () -> event + ": " + effects);
    }

    /** Asserts that none of the events has an effect. */
    void assertIgnores(String... ignored) {
        for (String event : ignored) {
            assertEquals(List.of(), effectsOf(event), event);
        }
    }
}
