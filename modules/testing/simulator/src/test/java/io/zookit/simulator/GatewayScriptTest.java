package io.zookit.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Scripts a situation of a gateway that random faults rarely produce. */
class GatewayScriptTest {
    @Test
    void anUnmovableSessionOutlastsTheReconnectDelayBehindAFrozenMember() {
        ScriptedCluster cluster = new ScriptedCluster.Builder(1).start();
        ScriptedClient client = cluster.connectThroughGateway(1);
        client.create("/a");
        client.pin();

        cluster.pause(1, 2 * client.timeoutMillis());
        cluster.runFor(client.timeoutMillis() * 2 / 3);
        client.disconnect();
        cluster.runFor(client.timeoutMillis() * 2 / 3);

        assertTrue(cluster.hasSession(3, client));
        client.connectTo(2).set("/a", "resumed");
    }
}
