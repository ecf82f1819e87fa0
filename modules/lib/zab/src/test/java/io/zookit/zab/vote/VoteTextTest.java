package io.zookit.zab.vote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.zookit.model.Zxid;
import io.zookit.zab.storage.FirstWrite;
import io.zookit.zab.storage.HistoryOrigin;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VoteTextTest {
    private static final String LINES = "server.1=a:1:2:participant\nversion=0";

    private static VoteText decode(String text) {
        return VoteText.decode(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void theExtensionsKeepTheirReleasedFormat() {
        String released = "#probe\n#leaderSilent\n#needsAbstainers\n#lacksRun\n#hasRun\n"
                + "#branches=a:100000003-100000004s\n#epochIds=1:ffffffffffffffff:0 2:b:100000004\n"
                + "#committedMembers=server.2=b:1:2:participant\tversion=100000000\n"
                + "#undecidedMembers=server.3=c:1:2:participant\tversion=200000000\n"
                + LINES + "\n#firstWrite=100000002 committed\n#origin=ffffffffffffffff";
        VoteText text = decode(released);
        assertEquals(EnumSet.allOf(VoteFlag.class), text.flags());
        assertEquals(new FirstWrite(Zxid.of(1, 2), true), text.firstWrite());
        assertEquals(-1, text.origin());
        assertEquals(released, new String(text.encode(), StandardCharsets.UTF_8));
    }

    @Test
    void aVoteWithoutCommentsReportsNoCommittedData() {
        for (VoteText text : List.of(VoteText.decode(null), decode(LINES))) {
            assertEquals(Set.of(), text.flags());
            assertNull(text.firstWrite());
            assertEquals(HistoryOrigin.UNKNOWN, text.origin());
        }
    }

    @Test
    void malformedPartsAreUnknown() {
        VoteText text = decode("server.1=a\n#firstWrite=x\n#origin=y");
        assertNull(text.membership());
        assertEquals(new FirstWrite(FirstWrite.UNKNOWN_ZXID, false), text.firstWrite());
        assertEquals(HistoryOrigin.UNKNOWN, text.origin());
    }
}
