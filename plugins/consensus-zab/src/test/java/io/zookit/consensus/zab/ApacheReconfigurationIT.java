package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.spi.consensus.MembershipAnswer;
import io.zookit.spi.consensus.MembershipRequest;
import io.zookit.spi.consensus.Role;
import io.zookit.zab.membership.Membership;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reconfigures running ensembles of Zookit and real Apache ZooKeeper servers. */
@Timeout(300)
class ApacheReconfigurationIT extends MixedEnsembleFixture {
    ApacheReconfigurationIT() {
        super(/* reconfigEnabled= */ true);
    }

    /** Returns a server line in the format of requests and {@code /zookeeper/config}. */
    private String line(int id, String role) {
        return "server.%d=127.0.0.1:%d:%d:%s;127.0.0.1:%d"
                .formatted(id, ports[3 * id - 3], ports[3 * id - 2], role, ports[3 * id - 1]);
    }

    private String voters(int... ids) {
        StringBuilder lines = new StringBuilder();
        for (int id : ids) {
            lines.append(line(id, "participant")).append('\n');
        }
        return lines.toString();
    }

    private static void awaitVoters(TinyServer server, Set<Long> voters) {
        Waiting.until(
                () -> !server.members().isEmpty()
                        && Membership.parse(server.members()).voters().equals(voters),
                () -> "ours knows the voters " + voters + ": " + server.members());
    }

    private static void change(TinyServer leader, @Nullable String joining, @Nullable String leaving) {
        Waiting.until(
                () -> leader.reconfigure(new MembershipRequest(joining, leaving, null, -1))
                        instanceof MembershipAnswer.Proposable,
                () -> "our leader can propose " + joining + " " + leaving);
    }

    @Test
    void apacheAddsAndRemovesAZookitVoter() {
        ApacheProcess first = apache(1, voters(1, 2));
        ApacheProcess second = apache(2, voters(1, 2));
        ApacheClient client = client(second);
        client.create("/before");

        TinyServer ours = ours(3, voters(1, 2, 3));
        awaitHas(ours, "/before");
        awaitRole(ours, Role.FOLLOWING);
        awaitVoters(ours, Set.of(1L, 2L));
        client.reconfigure(line(3, "participant"), null);
        awaitVoters(ours, Set.of(1L, 2L, 3L));
        client.awaitMembers(line(3, "participant"));

        client.reconfigure(null, "3");
        awaitVoters(ours, Set.of(1L, 2L));
        client.reconfigure(line(3, "observer"), null);
        awaitRole(ours, Role.OBSERVING);
        client.reconfigure(line(3, "participant"), null);
        awaitRole(ours, Role.FOLLOWING);
        awaitVoters(ours, Set.of(1L, 2L, 3L));

        // The quorum is two of three, and now needs the Zookit member.
        first.close();
        client.create("/with-us");
        awaitHas(ours, "/with-us");
        assertNull(ours.stopReason());
    }

    @Test
    void zookitAddsAndRemovesApacheMembersAndHandsOverWhenRemoved() {
        // All servers are empty, and the Zookit member has the highest id.
        TinyServer ours = ours(4, voters(1, 4));
        ApacheProcess first = apache(1, voters(1, 4));
        awaitRole(ours, Role.LEADING);
        ApacheClient client = client(first);
        client.create("/before");

        ApacheProcess second = apache(2, voters(1, 2, 4));
        change(ours, line(2, "observer"), null);
        ApacheClient ofSecond = client(second);
        ofSecond.awaitExists("/before");
        ofSecond.awaitMembers(line(2, "observer"));
        ofSecond.create("/from-their-observer");
        awaitHas(ours, "/from-their-observer");
        ofSecond.reconfigure(line(2, "participant"), null);
        ofSecond.awaitMembers(line(2, "participant"));
        awaitVoters(ours, Set.of(1L, 2L, 4L));

        assertEquals(Role.LEADING, ours.role());
        // This succeeds once the second server has resynchronized as a voter.
        change(ours, null, "4");
        awaitVoters(ours, Set.of(1L, 2L));
        ofSecond.create("/under-them");
        awaitRole(ours, Role.FOLLOWING);
        awaitHas(ours, "/under-them");
        ofSecond.awaitMembers(line(1, "participant"), line(2, "participant"));
        assertNull(ours.stopReason());
    }
}
