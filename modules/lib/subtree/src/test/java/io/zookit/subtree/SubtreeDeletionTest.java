package io.zookit.subtree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SubtreeDeletionTest {
    private final MemorySession tree = new MemorySession();

    @BeforeEach
    void fill() {
        tree.put("", "/a", "/a/b", "/a/b/c", "/a/d", "/ab");
    }

    private int deleteAll() {
        SubtreeDeletion deletion = SubtreeDeletion.of("/a");
        deletion.run(tree);
        assertTrue(deletion.isDone());
        assertEquals("{/ab=}", tree.content());
        return deletion.deleted();
    }

    private void assertFails(ErrorCode code, String path, SubtreeDeletion deletion) {
        SubtreeException failure = assertThrows(SubtreeException.class, () -> deletion.run(tree));
        assertEquals(List.of(code, path), List.of(failure.code(), failure.path()));
        assertFalse(deletion.isDone());
    }

    @Test
    void aSubtreeOfSeveralBatchesIsDeleted() {
        IntStream.range(0, 600).forEach(i -> tree.put("", "/a/d/" + i));
        assertEquals(604, deleteAll());
        assertEquals(0, deleteAll());
    }

    @Test
    void concurrentCreatesAndDeletesAreTolerated() {
        tree.beforeWriteTo("/a/d", () -> tree.delete("/a/d"));
        tree.beforeWriteTo("/a/b", () -> tree.put("", "/a/b/late", "/a/b/later"));
        assertEquals(5, deleteAll());
    }

    @Test
    void aSubtreeThatKeepsGrowingEndsTheRetries() {
        growBeforeEachDelete();
        assertFails(ErrorCode.NOT_EMPTY, "/a", SubtreeDeletion.of("/a"));
    }

    private void growBeforeEachDelete() {
        tree.beforeWriteTo("/a", () -> {
            tree.put("", "/a/late");
            growBeforeEachDelete();
        });
    }

    @Test
    void anUnreadableZnodeIsDeletedOnlyIfItIsALeaf() {
        tree.setAcl("/a/b/c", Acl.NOBODY);
        tree.setAcl("/a/b", MemorySession.allBut(Permissions.READ));
        assertFails(ErrorCode.NO_AUTH, "/a/b", SubtreeDeletion.of("/a"));

        tree.setAcl("/a/b", Acl.OPEN_UNSAFE);
        assertEquals(3, deleteAll());
    }

    @Test
    void aListedDeletionDeletesNothingElse() {
        PathStack listed = new PathStack();
        List.of("/a", "/a/b", "/a/b/c").forEach(listed::push);
        assertFails(ErrorCode.NOT_EMPTY, "/a", SubtreeDeletion.ofListed("/a", listed, 2));
        assertEquals("{/a=, /a/d=, /ab=}", tree.content());
    }

    @Test
    void aStepLeavesNewZnodesToTheNextOne() {
        tree.beforeWriteTo("/a", () -> tree.put("", "/a/late"));
        SubtreeDeletion step = SubtreeDeletion.step("/a", 100, 100_000);
        step.run(tree);
        assertFalse(step.isDone());
        assertEquals("{/a=, /a/late=, /ab=}", tree.content());
    }
}
