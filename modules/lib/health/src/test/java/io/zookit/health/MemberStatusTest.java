package io.zookit.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.health.MemberStatus.Field;
import io.zookit.health.MemberStatus.Integrity;
import io.zookit.health.MemberStatus.Role;
import io.zookit.wire.WaitReason;
import org.junit.jupiter.api.Test;

class MemberStatusTest {
    @Test
    void typedValuesHaveTheTextThatReleasedVersionsRead() {
        String text =
                "state=leaderless\nrole=read-only\nzxid=7\nintegrity=at_risk\nwait_reason=no_quorum\nshadow=true\n";
        MemberStatus built = MemberStatus.builder()
                .set(Field.STATE, MemberState.LEADERLESS)
                .set(Field.ROLE, Role.READ_ONLY)
                .set(Field.ZXID, 7)
                .set(Field.INTEGRITY, Integrity.AT_RISK)
                .set(Field.WAIT_REASON, WaitReason.NO_QUORUM)
                .set(Field.SHADOW, true)
                .build();
        assertEquals(text, built.format());
        MemberStatus parsed = MemberStatus.parse(text).orElseThrow();
        assertEquals(Role.READ_ONLY, parsed.get(Field.ROLE));
        assertTrue(parsed.is(Field.SHADOW) && parsed.waitsFor(WaitReason.NO_QUORUM));
    }

    @Test
    void aValueOfANewerReleaseIsUnknownButShown() {
        MemberStatus parsed = MemberStatus.parse("state=leaderless\nwait_reason=other\nzxid=x\nnew_key=1\n")
                .orElseThrow();
        assertNull(parsed.get(Field.WAIT_REASON));
        assertNull(parsed.get(Field.ZXID));
        assertEquals("other", parsed.text(Field.WAIT_REASON));
    }
}
