package io.zookit.backup;

import static io.zookit.backup.RestoreOptions.VERSION_MARGIN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PathMappingTest {
    @Test
    void pathsAreUnchangedByDefault() {
        PathMapping whole = placement("host", "/", null, null, "host");
        assertEquals("/", whole.of("/"));
        assertEquals("/app/x", whole.of("/app/x"));
        assertEquals("/zookeeper/quota/app", whole.of("/zookeeper/quota/app"));
        assertTrue(whole.isQuota("/zookeeper/quota/app"));
        assertNull(whole.of("/zookeeper/quota"), "every server has it");
        assertEquals("/app/x", placement("host", "/app", null, null, "host").of("/app/x"));
    }

    @Test
    void theTopGetsAnotherPath() {
        PathMapping below = placement("host", "/", "/old", null, "host");
        assertEquals("/old", below.of("/"));
        assertEquals("/old/app", below.of("/app"));
        assertNull(below.of("/zookeeper/quota/app"), "a quota names the znode that it is for");
        PathMapping copy = placement("host", "/app", "/copy", null, "host");
        assertEquals("/copy", copy.of("/app"));
        assertEquals("/copy/x", copy.of("/app/x"));
        assertEquals("/x", placement("host", "/app", "/", null, "host").of("/app/x"));
    }

    @Test
    void aChrootHasNoReservedZnodes() {
        PathMapping back = placement("host/app", "/", null, null, "host/app");
        assertEquals("/zookeeper", back.of("/zookeeper"));
        assertFalse(back.isQuota("/zookeeper/quota/app"));
        assertNull(placement("host", "/", null, null, "host/app").of("/zookeeper/quota/app"));
    }

    @Test
    void aSubtreeCanBeSelected() {
        PathMapping part = placement("host", "/", "/old", "/a/b", "host");
        assertEquals("/old/a/b/c", part.of("/a/b/c"));
        assertNull(part.of("/a"));
        assertNull(part.of("/a/bc"));
        assertEquals("/old/a", part.above("/a"));
        assertEquals("/old", part.above("/"));
        assertNull(part.above("/a/b"));
        assertEquals("/old/a/b", part.first());
        assertEquals("/old", part.place());
        assertThrows(BackupException.class, () -> placement("host", "/a", null, "/b", "host"));
        assertThrows(BackupException.class, () -> placement("host", "/a", "relative", null, "host"));
    }

    private static PathMapping placement(
            String source, String top, @Nullable String place, @Nullable String only, String target) {
        return PathMapping.of(
                new Header(1, 1, source, top, AncestorAcls.NONE),
                new RestoreOptions(place, only, true, false, 0, null, VERSION_MARGIN, 0),
                new ConnectionSettings(target, List.of(), Map.of(), null));
    }
}
