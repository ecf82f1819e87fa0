package io.zookit.pipeline.member.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.pipeline.member.state.EnsembleOptions;
import io.zookit.pipeline.member.state.MemberRole;
import io.zookit.spi.consensus.Role;
import org.junit.jupiter.api.Test;

class ReadOnlyModeTest {
    private static final int AFTER = 2_000;
    private static final long BEGIN = 10_000;

    private final MemberRole role = new MemberRole();
    private final ReadOnlyMode mode = step(role, AFTER);

    private static ReadOnlyMode step(MemberRole whose, int afterMillis) {
        return new ReadOnlyMode(whose, afterMillis);
    }

    private void beginMode() {
        mode.startTimer(BEGIN);
        mode.run(BEGIN + AFTER);
        assertTrue(role.readsOnly());
    }

    @Test
    void readOnlyModeStartsAfterATimeWithoutALeader() {
        mode.startTimer(BEGIN);
        assertEquals(BEGIN + AFTER, mode.nextDeadlineMillis(BEGIN));
        mode.run(BEGIN + AFTER - 1);
        assertFalse(role.readsOnly());
        mode.run(BEGIN + AFTER);
        assertTrue(role.readsOnly());
        assertFalse(role.serves());
    }

    @Test
    void timelyLeaderPreventsReadOnlyMode() {
        mode.startTimer(BEGIN);
        assertFalse(mode.end());
        mode.run(BEGIN + AFTER);
        assertFalse(role.readsOnly());
    }

    @Test
    void neverStartsWhenDisabled() {
        ReadOnlyMode never = step(role, EnsembleOptions.NEVER);
        never.startTimer(BEGIN);
        never.run(Long.MAX_VALUE - 1);
        assertFalse(role.readsOnly());
    }

    @Test
    void acquiringARoleEndsReadOnlyMode() {
        beginMode();
        role.become(Role.FOLLOWING, 2);
        assertFalse(role.readsOnly());
    }
}
