package io.zookit.consensus.zab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.apacheserver.ApacheProcess;
import io.zookit.spi.consensus.ForwardedRequest;
import io.zookit.spi.consensus.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One Zookit member in an ensemble of real Apache ZooKeeper servers. */
@Timeout(300)
class ApacheEnsembleIT extends MixedEnsembleFixture {
    ApacheEnsembleIT() {
        super(/* reconfigEnabled= */ false);
    }

    private String members(String... roles) {
        StringBuilder lines = new StringBuilder();
        for (int i = 0; i < roles.length; i++) {
            lines.append("server.%d=127.0.0.1:%d:%d:%s%n".formatted(i + 1, ports[3 * i], ports[3 * i + 1], roles[i]));
        }
        return lines.toString();
    }

    @Test
    void zookitFollowsApacheAndItsAcknowledgementsCount() {
        String members = members("participant", "participant", "participant");
        ApacheProcess first = apache(1, members);
        ApacheProcess second = apache(2, members);
        ApacheClient ofSecond = client(second);
        ofSecond.create("/before");

        TinyServer ours = ours(3, members);
        awaitHas(ours, "/before");
        awaitRole(ours, Role.FOLLOWING);
        ofSecond.create("/together");
        awaitHas(ours, "/together");

        // Server 2 leads, because both started empty and it has the higher id. The quorum now needs the Zookit member.
        first.close();
        for (int i = 0; i < 20; i++) {
            ofSecond.create("/with-us-" + i);
        }
        awaitHas(ours, "/with-us-19");
        assertEquals(Role.FOLLOWING, ours.role());
        assertNull(ours.stopReason());
        assertTrue(second.isAlive());
    }

    @Test
    void zookitObservesAnApacheEnsemble() {
        String members = members("participant", "participant", "observer");
        apache(1, members);
        ApacheProcess second = apache(2, members);
        ApacheClient client = client(second);
        client.create("/before");

        TinyServer ours = ours(3, members);
        awaitHas(ours, "/before");
        awaitRole(ours, Role.OBSERVING);
        client.create("/live");
        awaitHas(ours, "/live");

        // The Apache leader executes a request that Zookit forwards.
        ours.consensus().forward(new ForwardedRequest(77, 1, 9, new byte[0], List.of()));
        Waiting.until(() -> ours.syncedCount() == 1, () -> "the sync is answered");
        assertNull(ours.stopReason());
    }

    @Test
    void restartedZookitMemberSyncsOnlyMissedTransactions() {
        String members = members("participant", "participant", "participant");
        apache(1, members);
        ApacheProcess second = apache(2, members);
        ApacheClient client = client(second);
        client.create("/before");
        TinyServer ours = ours(3, members);
        awaitHas(ours, "/before");
        ours.close();
        open.remove(ours);

        client.create("/missed");
        TinyServer back = ours(3, members);
        awaitHas(back, "/missed");
        assertEquals(0, back.reloads());
        client.create("/after");
        awaitHas(back, "/after");
        assertNull(back.stopReason());
    }

    @Test
    void zookitLeadsApacheFollowers() {
        String members = members("participant", "participant", "participant");
        // All servers are empty, and the Zookit member has the highest id.
        TinyServer ours = ours(3, members);
        ApacheProcess first = apache(1, members);
        awaitRole(ours, Role.LEADING);
        ApacheClient client = client(first);
        client.create("/from-their-client");
        awaitHas(ours, "/from-their-client");
        assertTrue(ours.create("/from-us"));
        client.awaitExists("/from-us");

        ApacheProcess second = apache(2, members);
        ApacheClient ofSecond = client(second);
        ofSecond.awaitExists("/from-us");
        ofSecond.create("/from-the-late-one");
        client.awaitExists("/from-the-late-one");

        // With the Zookit member, the quorum survives the loss of an Apache server.
        first.close();
        ofSecond.create("/without-the-first");
        awaitHas(ours, "/without-the-first");
        assertEquals(Role.LEADING, ours.role());
        assertNull(ours.stopReason());
    }

    @Test
    void emptyApacheServerSyncsFromAZookitSnapshotAndLog() {
        String members = members("participant", "participant", "participant");
        TinyServer ours = ours(3, members);
        ApacheProcess first = apache(1, members);
        awaitRole(ours, Role.LEADING);
        ApacheClient client = client(first);
        client.create("/before");
        client.create("/before/below");
        awaitHas(ours, "/before/below");
        ours.snapshot();
        client.create("/after");

        ApacheClient ofSecond = client(apache(2, members));
        ofSecond.awaitExists("/before/below");
        ofSecond.awaitExists("/after");
        first.close();
        ofSecond.create("/together");
        awaitHas(ours, "/together");
        assertEquals(Role.LEADING, ours.role());
        assertNull(ours.stopReason());
    }

    @Test
    void apacheTakesOverLeadershipAndZookitRejoins() {
        String members = members("participant", "participant", "participant");
        TinyServer ours = ours(3, members);
        apache(1, members);
        ApacheProcess second = apache(2, members);
        awaitRole(ours, Role.LEADING);
        ApacheClient client = client(second);
        client.create("/under-us");
        ours.close();
        open.remove(ours);

        client.create("/under-them");
        TinyServer back = ours(3, members);
        awaitHas(back, "/under-them");
        awaitRole(back, Role.FOLLOWING);
        client.create("/together");
        awaitHas(back, "/together");
        assertNull(back.stopReason());
    }
}
