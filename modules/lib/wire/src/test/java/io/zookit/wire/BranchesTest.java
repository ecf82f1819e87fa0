package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Zxid;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class BranchesTest {
    private static final Branches BACKUP = run(Branches.NONE, 10, "a");

    private static Branches run(Branches before, long counter, String record) {
        return Branches.parse(before.withRun(Zxid.of(1, counter), StandardCharsets.UTF_8.encode(record))
                .text());
    }

    @Test
    void copiesAgreeOnlyUntilOneOfThemRunsAgain() {
        Branches survivor = run(BACKUP, 15, "b");
        assertTrue(survivor.agreeAt(Zxid.of(1, 14), BACKUP));
        assertFalse(BACKUP.agreeAt(Zxid.of(1, 15), survivor));
        assertFalse(survivor.agreeAt(Zxid.of(1, 15), run(BACKUP, 15, "c")));
        assertFalse(survivor.agreeAt(Zxid.of(1, 9), BACKUP));
    }

    @Test
    void runsWithoutWritesNeitherAgreeNorDiffer() {
        Branches checked = Branches.parse("a:1-5 b:6-7s");
        Branches alsoChecked = Branches.parse("a:1-5 c:6-7s");
        assertFalse(checked.agreeAt(7, alsoChecked));
        assertFalse(checked.differAt(7, alsoChecked));
        assertTrue(checked.differAt(7, alsoChecked.withWrite(7)));
        assertTrue(checked.differAt(7, Branches.parse("d:1-5 c:6-7s")));
        assertTrue(checked.differAt(7, Branches.parse("a:1-4 c:5-7s")));
        assertTrue(checked.agreeAt(6, checked.withWrite(7)));
    }

    @Test
    void aHistoryClaimsNothingThatItMayLack() {
        assertFalse(BACKUP.agreeAt(Zxid.of(1, 13), BACKUP.upTo(Zxid.of(1, 12))));
        assertEquals(Branches.NONE, BACKUP.upTo(Zxid.of(1, 9)));
        assertEquals(Branches.NONE, BACKUP.upTo(Zxid.of(2, 1)));
        assertTrue(BACKUP.agreeAt(Zxid.of(1, 12), BACKUP.upTo(Zxid.of(1, 12)).upTo(Zxid.of(2, 1))));
        assertEquals(Branches.NONE, Branches.parse("a:b-"));
    }

    @Test
    void theLast64RunsAreKept() {
        Branches survivor = BACKUP;
        for (int runs = 2; runs <= 65; runs++) {
            survivor = run(survivor, 10 + runs, "run " + runs);
            assertEquals(runs <= 64, survivor.agreeAt(Zxid.of(1, 10), BACKUP));
        }
    }
}
