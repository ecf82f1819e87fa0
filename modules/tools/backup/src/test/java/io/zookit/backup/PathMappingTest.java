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
        PathMapping whole = new RestoreCall("/").mapping();
        assertEquals("/", whole.targetOf("/"));
        assertEquals("/app/x", whole.targetOf("/app/x"));
        assertEquals("/zookeeper/quota/app", whole.targetOf("/zookeeper/quota/app"));
        assertTrue(whole.isQuota("/zookeeper/quota/app"));
        assertNull(whole.targetOf("/zookeeper/quota"), "every server has it");
        assertEquals("/app/x", new RestoreCall("/app").mapping().targetOf("/app/x"));
    }

    @Test
    void theSavedRootGetsAnotherPath() {
        PathMapping below = new RestoreCall("/").toPath("/old").mapping();
        assertEquals("/old", below.targetOf("/"));
        assertEquals("/old/app", below.targetOf("/app"));
        assertNull(below.targetOf("/zookeeper/quota/app"), "a quota names the znode that it is for");
        PathMapping copy = new RestoreCall("/app").toPath("/copy").mapping();
        assertEquals("/copy", copy.targetOf("/app"));
        assertEquals("/copy/x", copy.targetOf("/app/x"));
        assertEquals("/x", new RestoreCall("/app").toPath("/").mapping().targetOf("/app/x"));
    }

    @Test
    void aChrootHasNoReservedZnodes() {
        PathMapping back =
                new RestoreCall("/").savedFrom("host/app").onServers("host/app").mapping();
        assertEquals("/zookeeper", back.targetOf("/zookeeper"));
        assertFalse(back.isQuota("/zookeeper/quota/app"));
        assertNull(new RestoreCall("/").onServers("host/app").mapping().targetOf("/zookeeper/quota/app"));
    }

    @Test
    void aSubtreeCanBeSelected() {
        PathMapping part = new RestoreCall("/").toPath("/old").only("/a/b").mapping();
        assertEquals("/old/a/b/c", part.targetOf("/a/b/c"));
        assertNull(part.targetOf("/a"));
        assertNull(part.targetOf("/a/bc"));
        assertEquals("/old/a", part.targetOfAncestor("/a"));
        assertEquals("/old", part.targetOfAncestor("/"));
        assertNull(part.targetOfAncestor("/a/b"));
        assertEquals("/old/a/b", part.targetOfSelectedRoot());
        assertEquals("/old", part.targetRoot());
        assertThrows(
                BackupException.class, () -> new RestoreCall("/a").only("/b").mapping());
        assertThrows(
                BackupException.class,
                () -> new RestoreCall("/a").toPath("relative").mapping());
    }

    /** The arguments of a restore. By default, the whole backup returns to its original place. */
    private static final class RestoreCall {
        private final String savedRoot;
        private String sourceServers = "host";
        private String targetServers = "host";
        private @Nullable String targetRoot;
        private @Nullable String selectedRoot;

        RestoreCall(String savedRoot) {
            this.savedRoot = savedRoot;
        }

        RestoreCall savedFrom(String servers) {
            sourceServers = servers;
            return this;
        }

        RestoreCall onServers(String servers) {
            targetServers = servers;
            return this;
        }

        RestoreCall toPath(String path) {
            targetRoot = path;
            return this;
        }

        RestoreCall only(String path) {
            selectedRoot = path;
            return this;
        }

        PathMapping mapping() {
            return PathMapping.of(
                    new Header(1, 1, sourceServers, savedRoot, AncestorAcls.NONE),
                    new RestoreOptions(targetRoot, selectedRoot, true, false, 0, null, VERSION_MARGIN, 0),
                    new ConnectionSettings(targetServers, List.of(), Map.of(), null));
        }
    }
}
