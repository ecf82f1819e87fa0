package io.zookit.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.zookit.export.SubtreeEntry;
import io.zookit.model.Acl;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SubtreeComparisonTest {
    private static SubtreeEntry entry(String relativePath, String data) {
        return new SubtreeEntry(relativePath, data.getBytes(StandardCharsets.UTF_8), Acl.OPEN_UNSAFE, 0);
    }

    /** Names with characters that sort before the slash must not separate a znode from its children. */
    @Test
    void everyDifferenceIsFoundInOnePass() {
        List<SubtreeEntry> wanted = List.of(entry("/", ""), entry("/a", "1"), entry("/a/b", "2"), entry("/a!", "3"));
        List<SubtreeEntry> present = List.of(entry("/", ""), entry("/a", "0"), entry("/a!", "3"), entry("/c", ""));
        List<String> found = new ArrayList<>();
        SubtreeComparison.of(
                wanted.iterator(),
                present.iterator(),
                true,
                (kind, entry, _) -> found.add(kind.sign + entry.relativePath()));
        assertEquals(List.of("~/a", "+/a/b", "-/c"), found);
    }

    @Test
    void aDifferentAclIsReportedIfAclsAreCompared() {
        List<SubtreeEntry> wanted = List.of(entry("/", ""));
        List<SubtreeEntry> present = List.of(new SubtreeEntry("/", new byte[0], List.of(), 0));
        List<String> found = new ArrayList<>();
        SubtreeComparison.of(
                wanted.iterator(), present.iterator(), false, (kind, entry, _) -> found.add(kind.toString()));
        assertEquals(List.of(), found);
        SubtreeComparison.of(
                wanted.iterator(), present.iterator(), true, (kind, entry, _) -> found.add(kind.toString()));
        assertEquals(List.of("CHANGE"), found);
    }
}
