package io.zookit.ensemble;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.KnownMemberships;
import io.zookit.zab.membership.Membership;
import org.junit.jupiter.api.Test;

class ElectionObstacleTest {
    private static final String ONE = "server.1=a:1:2\n";
    private static final String TWO = ONE + "server.2=b:1:2\n";
    private static final KnownMemberships THREE =
            KnownMemberships.parseStored(TWO + "server.3=c:1:2\nversion=100000000");

    @Test
    void linesThatKeepAQuorumAreNoObstacle() {
        assertEquals("", describe(false, TWO));
    }

    @Test
    void eachObstacleNamesItsRemedyWithinTheLimitOfAReadinessCheck() {
        String shrunk = describe(false, ONE);
        assertTrue(shrunk.contains("stored-membership --replace") && shrunk.length() <= 200, shrunk);
        String forked = describe(true, TWO);
        assertTrue(forked.contains("zkTool.sh resync") && forked.length() <= 200, forked);
    }

    private static String describe(boolean conflict, String lines) {
        return new ElectionObstacle(conflict, Membership.parse(lines), THREE)
                .describe()
                .orElse("");
    }
}
