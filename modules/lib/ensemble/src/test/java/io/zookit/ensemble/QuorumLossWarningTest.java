package io.zookit.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.KnownMemberships;
import io.zookit.zab.driver.Phase;
import io.zookit.zab.membership.Membership;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class QuorumLossWarningTest {
    private static final Membership MEMBERS = Membership.parse("server.1=a:1:2\nserver.2=b:1:2\nserver.3=[::1]:1:2");

    private KnownMemberships known = KnownMemberships.NONE;
    private final QuorumLossWarning warning = new QuorumLossWarning(false);
    private final Set<Long> silent = new TreeSet<>(List.of(2L, 3L));

    @Test
    void namesTheMissingVotersAndRepeats() {
        assertEquals(List.of(10L, 40L, 70L), warnedSeconds(0, 99, Phase.ELECTION));
        String text = at(100, Phase.ELECTION).orElseThrow();
        assertTrue(text.startsWith("No quorum for 100 s"), text);
        assertTrue(text.contains("missing server 2 (b:2), server 3 ([::1]:2) of the voters [1, 2, 3]"), text);
    }

    @Test
    void shortElectionsAndLongSynchronizationsAreNotReported() {
        assertEquals(List.of(), warnedSeconds(0, 9, Phase.ELECTION));
        assertEquals(List.of(), warnedSeconds(10, 99, Phase.SYNCHRONIZATION));
        assertEquals(List.of(), warnedSeconds(100, 100, Phase.BROADCAST));
        assertEquals(List.of(), warnedSeconds(101, 110, Phase.ELECTION));
    }

    @Test
    void failedAttemptsToFollowDoNotRestartTheTime() {
        silent.clear();
        warnedSeconds(0, 4, Phase.ELECTION);
        warnedSeconds(5, 9, Phase.DISCOVERY);
        assertTrue(at(10, Phase.ELECTION).orElseThrow().contains("all voters respond"));
    }

    @Test
    void namesTheQuorumThatAnEditNeeds() {
        at(0, Phase.ELECTION);
        known = KnownMemberships.of(Membership.parse("server.2=b:1:2").toText());
        assertTrue(at(10, Phase.ELECTION).orElseThrow().contains("also need a quorum of [2]"));
        known = KnownMemberships.of(
                Membership.parse("server.2=b:1:2\nserver.4=d:1:2").toText());
        assertTrue(at(40, Phase.ELECTION).orElseThrow().contains("stored-membership --replace"));
    }

    private List<Long> warnedSeconds(long from, long to, Phase phase) {
        return LongStream.rangeClosed(from, to)
                .filter(second -> at(second, phase).isPresent())
                .boxed()
                .toList();
    }

    private Optional<String> at(long second, Phase phase) {
        return warning.at(second * 1_000, phase, MEMBERS, known, since -> silent);
    }
}
