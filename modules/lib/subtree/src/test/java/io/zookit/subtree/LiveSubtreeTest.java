package io.zookit.subtree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.model.Acl;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveSubtreeTest {
    private final MemorySession tree = new MemorySession();

    @Test
    void theLastChangeIncludesDeletesButNotOtherSubtrees() {
        tree.put("", "/a", "/a/b", "/a/b/c", "/other");
        for (Runnable change : List.<Runnable>of(
                () -> tree.put("set", "/a/b/c"), () -> tree.delete("/a/b/c"), () -> tree.delete("/a/b"))) {
            change.run();
            long zxid = tree.sync();
            tree.put("later", "/other");
            assertEquals(zxid, LiveSubtree.lastChangeZxid(tree, "/a/b"));
        }
    }

    @Test
    void anUnreadableZnodeMayHaveChangedAtAnyTime() {
        tree.put("", "/a", "/a/b");
        tree.setAcl("/a/b", Acl.NOBODY);
        assertEquals(Long.MAX_VALUE, LiveSubtree.lastChangeZxid(tree, "/a"));
    }
}
