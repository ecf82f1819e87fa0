package io.zookit.pipeline.member.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.pipeline.member.MemberFixture;
import io.zookit.spi.consensus.ChannelMessage;
import io.zookit.spi.consensus.LeaseMessages;
import io.zookit.spi.consensus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MemberChannelTest {
    @Test
    void announcedTypesAndPendingRequestsEndWithTheRole() {
        MemberFixture server = new MemberFixture();
        List<String> completed = new ArrayList<>();
        server.channel.opened(Set.of(2000));
        server.role.become(Role.FOLLOWING, 1, true);
        assertTrue(server.channel.leaderAccepts(2000));
        server.channel.request(LeaseMessages.request(List.of()), response -> completed.add("old"));

        server.channel.roleEnded();
        assertFalse(server.channel.leaderAccepts(2000));
        ChannelMessage unannounced = new ChannelMessage(2000, new byte[0]);
        assertThrows(IllegalStateException.class, () -> server.channel.request(unannounced, response -> {}));
        server.channel.request(LeaseMessages.request(List.of()), response -> completed.add("new"));
        server.channel.responseReceived(LeaseMessages.response(List.of()));
        assertEquals(List.of("new"), completed);
    }
}
