package io.zookit.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.status.MemberStatus.Field;
import io.zookit.wire.Endpoint;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The winner's record is missing in these tests, as after its restart or under a ZooKeeper leader. */
class ElectionMergeTest {
    private static Election joined(long member, long startMillis, long epoch) {
        return new Election(member, startMillis, "reason", new Election.Result(5, epoch, false));
    }

    private static Observation member(Election... elections) {
        MemberStatus report = MemberStatus.builder()
                .set(Field.STATE, "serving")
                .set(Field.ID, elections[0].member())
                .elections(List.of(elections))
                .build();
        return Observation.of(new Endpoint("zk" + elections[0].member(), 2181), report, null);
    }

    @Test
    void aFollowerThatRestartsOrReconnectsIsNoElection() {
        assertEquals(List.of(), ElectionMerge.of(List.of(member(joined(1, 10, 4), joined(1, 900, 4))), true));
    }

    @Test
    void aFollowerThatChangesItsEpochReportsTheElection() {
        Election failover = joined(1, 500, 5);
        List<Observation> members = List.of(member(joined(1, 10, 4), failover), member(joined(2, 400, 5)));
        assertEquals(List.of(failover), ElectionMerge.of(members, true));
    }
}
