package io.zookit.subtree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a {@link SubtreeRecovery} changes in each mode. */
class RecoveryModesTest {
    private final MemorySession tree = new MemorySession();

    private static SavedZnode old(String path, int counter) {
        return SavedZnode.persistent(path, "old".getBytes(UTF_8), Acl.OPEN_UNSAFE, counter);
    }

    /** Returns the recovery of {@code /top/a} and its child {@code lost} as they were at a zxid. */
    private SubtreeRecovery recovery(SubtreeRecovery.Mode mode, long zxid) {
        return new SubtreeRecovery(
                tree,
                new SubtreeRecovery.Source(
                        List.of(old("/top/a/lost", 0), old("/top/a", 40)), List.of(old("/top", 0)), zxid, 0),
                mode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "CREATE_MISSING | 1 | {/top=new, /top/a=new, /top/a/lost=old, /top/a/newer=new, /top/b=new}",
                "OVERWRITE      | 0 | {/top=new, /top/a=old, /top/a/lost=old, /top/a/newer=new, /top/b=new}",
                "MIRROR         | 0 | {/top=new, /top/a=old, /top/a/lost=old, /top/b=new}"
            })
    void theModeLimitsTheChangesAndARepetitionMakesNone(SubtreeRecovery.Mode mode, int notes, String expected) {
        tree.put("new", "/top", "/top/a", "/top/a/newer", "/top/b");

        assertEquals(notes, recovery(mode, 0).run(false, new Report()).size());
        assertEquals(expected, tree.content());
        assertEquals(40, tree.counter("/top/a"));

        Report repeated = new Report();
        recovery(mode, 0).run(false, repeated);
        assertEquals(0, repeated.changes());
    }

    @Test
    void missingAncestorsAreCreated() {
        assertEquals(List.of(), recovery(SubtreeRecovery.Mode.CREATE_MISSING, 0).run(false, new Report()));
        assertEquals("{/top=old, /top/a=old, /top/a/lost=old}", tree.content());
    }

    @Test
    void onlyTheCountersOfRecreatedZnodesGetAMargin() {
        tree.put("old", "/top", "/top/kept");
        SubtreeRecovery.Source source = new SubtreeRecovery.Source(
                List.of(old("/top/kept", 3), old("/top/lost", 40), old("/top/leaf", 0)),
                List.of(old("/top", 3)),
                tree.sync(),
                0);

        assertEquals(
                List.of(),
                new SubtreeRecovery(tree, source, SubtreeRecovery.Mode.OVERWRITE, 100).run(false, new Report()));

        assertEquals(
                List.of(3, 3, 140, 0),
                Stream.of("/top", "/top/kept", "/top/lost", "/top/leaf")
                        .map(tree::counter)
                        .toList());
    }

    @Test
    void aZnodeThatWasNeverDeletedIsNotReportedAsDifferent() {
        tree.put("old", "/top", "/top/a");
        long saved = tree.sync();
        tree.put("new", "/top/a");
        assertEquals(
                List.of(), recovery(SubtreeRecovery.Mode.CREATE_MISSING, saved).run(false, new Report()));
    }

    @Test
    void aMirrorKeepsEphemeralZnodesTheirAncestorsAndConcurrentWrites() {
        tree.put("new", "/top", "/top/a", "/top/a/b", "/top/a/b/c", "/top/a/b/gone");
        tree.createEphemeral("/top/a/b/c/lock");
        SubtreeRecovery recovery = recovery(SubtreeRecovery.Mode.MIRROR, 0);
        tree.put("concurrent", "/top/a", "/top/a/d");
        Report report = new Report();

        recovery.run(false, report);

        assertEquals(
                "{/top=new, /top/a=concurrent, /top/a/b=new, /top/a/b/c=new, /top/a/b/c/lock=ephemeral,"
                        + " /top/a/d=concurrent, /top/a/lost=old}",
                tree.content());
        assertEquals(2, report.count(Action.KEEP_NEWER));
        assertEquals(2, report.count(Action.CONFLICT));
    }
}
