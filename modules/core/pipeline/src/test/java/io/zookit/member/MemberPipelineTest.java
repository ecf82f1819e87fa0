package io.zookit.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.fixtures.Requests;
import io.zookit.member.state.SessionMove;
import io.zookit.model.Txn;
import io.zookit.model.TxnHeader;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.ReplicaEvent;
import io.zookit.spi.consensus.Role;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MemberPipelineTest {
    private static final long LEARNER = 7;

    /** Java 17 cannot check that a chain of {@code instanceof} covers a sealed type, and an unhandled event stops the server. */
    @Test
    void everyEventOfTheConsensusIsHandled() {
        ChannelMessage lease = LeaseMessages.request(List.of());
        List<ReplicaEvent> events = List.of(
                new ReplicaEvent.Proposed(1, Requests.record(new TxnHeader(1, 1, 1, 1), new Txn.CreateSession(500))),
                new ReplicaEvent.RoleChanged(Role.FOLLOWING, 1),
                new ReplicaEvent.FencingEnabled(0, Set.of()),
                new ReplicaEvent.Forwarded(LEARNER, new SessionMove(1, -1, 500).encode()),
                new ReplicaEvent.Synced(),
                new ReplicaEvent.Touched(List.of()),
                new ReplicaEvent.RevalidationRequested(LEARNER, 1, 500),
                new ReplicaEvent.Revalidated(1, true),
                new ReplicaEvent.RequestReceived(LEARNER, lease),
                new ReplicaEvent.ResponseReceived(lease),
                new ReplicaEvent.Reload(),
                new ReplicaEvent.Truncated(0),
                new ReplicaEvent.Replay(0),
                new ReplicaEvent.SnapshotWanted(0, Optional.empty()),
                new ReplicaEvent.MembershipChanged("server.1=a:1:2:participant\nversion=0"),
                new ReplicaEvent.MembersReported(List.of()),
                new ReplicaEvent.ClientAddressChanged("127.0.0.1:1"),
                new ReplicaEvent.ElectionStarted("a test"),
                new ReplicaEvent.SynchronizationStarted(),
                new ReplicaEvent.DataIncomplete(),
                new ReplicaEvent.OutageShared(true),
                new ReplicaEvent.Waiting("no_quorum", "", "", ""),
                new ReplicaEvent.RepairRefused("a test"));
        for (ReplicaEvent event : events) {
            MemberFixture fixture = new MemberFixture();
            fixture.member.handle(event);
            fixture.core.tasks.drain();
        }

        // The fixture throws the fatal errors that it receives.
        ReplicaEvent stop = new ReplicaEvent.Stopped("a test");
        assertThrows(AssertionError.class, () -> new MemberFixture().member.handle(stop));
        assertEquals(
                records(ReplicaEvent.class).collect(Collectors.toSet()),
                Stream.concat(events.stream(), Stream.of(stop))
                        .map(Object::getClass)
                        .collect(Collectors.toSet()));
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(MemberPipelineTest::records)
                : Stream.of(type);
    }
}
