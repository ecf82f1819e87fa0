package io.zookit.shell;

import io.zookit.export.SubtreeEntry;
import io.zookit.model.AclText;
import io.zookit.model.Escapes;
import io.zookit.shell.SubtreeComparison.Kind;
import io.zookit.subtree.DataDiff;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints the differences between two subtrees, as text or as JSON Lines. */
record ChangePrinter(PrintStream out, boolean json) {
    /** Prints a difference, with the lines of its {@link #diff} if there are any. */
    void print(Kind kind, SubtreeEntry entry, List<String> diff) {
        print(kind.sign, kind.toString().toLowerCase(Locale.ROOT), entry.relativePath(), diff);
    }

    /** Prints that a sequence counter is raised, which does not count as a change of the znode. */
    void printCounter(String path, int from, int to) {
        print('^', "counter", path, List.of("sequence counter: " + from + " -> " + to));
    }

    private void print(char sign, String difference, String path, List<String> diff) {
        if (json) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("difference", difference);
            fields.put("path", path);
            if (!diff.isEmpty()) {
                fields.put("diff", diff);
            }
            out.println(Json.text(fields));
        } else {
            out.println(sign + " " + Escapes.unprintable(path));
            diff.forEach(line -> out.println("    " + line));
        }
    }

    /** Returns printable lines that compare the ACLs and the data of two versions of a znode, one of which may be absent. */
    static List<String> diff(@Nullable SubtreeEntry before, @Nullable SubtreeEntry after, boolean withAcl) {
        List<String> lines = new ArrayList<>();
        if (withAcl && (before == null || after == null || !before.acl().equals(after.acl()))) {
            addAcl("ACL -", before, lines);
            addAcl("ACL +", after, lines);
        }
        byte[] from = before == null ? null : before.data();
        byte[] to = after == null ? null : after.data();
        DataDiff data = DataDiff.of(from, to, Integer.MAX_VALUE);
        if (data.binary()) {
            lines.add("binary data: " + (from == null ? 0 : from.length) + " -> " + (to == null ? 0 : to.length)
                    + " bytes");
        } else if (data.lines().isEmpty() && before != null && after != null && (from == null) != (to == null)) {
            lines.add(from == null ? "data: null -> \"\"" : "data: \"\" -> null");
        } else {
            lines.addAll(data.lines());
        }
        return lines;
    }

    private static void addAcl(String prefix, @Nullable SubtreeEntry entry, List<String> lines) {
        if (entry != null) {
            lines.add(prefix
                    + Escapes.unprintable(
                            entry.acl().stream().map(AclText::format).collect(Collectors.joining(","))));
        }
    }
}
