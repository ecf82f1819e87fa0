package io.zookit.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.wire.MembershipText;
import org.junit.jupiter.api.Test;

class MembershipCheckTest {
    private static final String ONE = "server.1=a:1:2\n";
    private static final String TWO = ONE + "server.2=b:1:2\n";

    @Test
    void eachKindOfDifferenceHasItsRemedy() {
        assertEquals("", warning(TWO, TWO + "version=100000000"));
        assertTrue(warning(TWO, ONE + "version=100000000").contains("only if all members stop"));
        assertTrue(warning(ONE, TWO + "version=100000000").contains("the voters [1] are too few of [1, 2]"));
        assertTrue(warning(ONE, TWO + "version=100000005").contains("Update the server.N entries"));
    }

    @Test
    void onlyAConflictInTheLastEpochCounts() {
        assertTrue(MembershipCheck.hasConflict("conflict 3", () -> 0x300000009L));
        assertFalse(MembershipCheck.hasConflict("conflict 3", () -> 0x400000001L));
        assertFalse(MembershipCheck.hasConflict("standalone 3", () -> 0x300000009L));
        assertFalse(MembershipCheck.hasConflict("", () -> 0));
    }

    private static String warning(String lines, String stored) {
        return MembershipCheck.compare(1, MembershipText.parse(lines), stored).orElse("");
    }
}
