package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.SubtreeFormat;
import io.zookit.model.SubtreeFormat.Entry;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Action;
import io.zookit.subtree.Baseline;
import io.zookit.subtree.CounterAdvance;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeWriter;
import io.zookit.subtree.WriteOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Imports one part of a file in {@link SubtreeFormat}. The browser splits the file into parts, each consisting of the
 * header line and some complete lines. The browser sends all parts three times: the first pass compares the parts with
 * the tree, the second writes the znodes, and the third raises the counters for sequential znodes. The server keeps no
 * state between requests, and never deletes a znode.
 */
final class SubtreeImport {
    static final int PART_BYTES_MAX = 2 << 20;
    static final int PART_LINES_MAX = 2_000;

    /** The number of temporary children with which one request may raise sequence counters. */
    private static final int COUNTER_BUDGET = 10_000;

    /** The action that a request performs on its part of the import. */
    enum Step {
        /** Changes nothing. */
        COMPARE,
        /** Creates the missing znodes. */
        CREATE,
        /** Also overwrites the znodes that are different. */
        REPLACE,
        /** Raises the sequence counters. */
        COUNTERS;

        static Step named(String name) {
            return Arrays.stream(values())
                    .filter(step -> step.name().equalsIgnoreCase(name))
                    .findFirst()
                    .orElseThrow(
                            () -> new RefusedException(RefusedException.BAD_REQUEST, "unknown import step: " + name));
        }
    }

    private final Znodes znodes;
    private final String top;
    private final boolean withAcl;
    private final List<SavedZnode> entries = new ArrayList<>();
    private long pathChars;

    /**
     * Parses and validates a part.
     *
     * @param top the destination path for the root of the exported subtree
     * @param withAcl whether to apply the ACLs of the file; otherwise new znodes get the open ACL and existing ones
     *     keep their ACL
     * @param firstLine the line number, within the whole file, of this part's first line after the header
     */
    SubtreeImport(Znodes znodes, String top, boolean withAcl, String part, int firstLine) {
        this.znodes = znodes;
        this.top = top;
        this.withAcl = withAcl;
        Iterator<String> lines = part.lines().iterator();
        int version = SubtreeFormat.version(lines.hasNext() ? lines.next() : null);
        if (version == 0) {
            throw new RefusedException(
                    RefusedException.BAD_REQUEST,
                    "the file is not an export: its first line is not \"" + SubtreeFormat.HEADER + "\"");
        }
        for (long number = firstLine; lines.hasNext(); number++) {
            String line = lines.next();
            if (line.isBlank()) {
                continue;
            }
            if (entries.size() == PART_LINES_MAX) {
                throw new RefusedException(
                        RefusedException.TOO_LARGE, "a request may contain at most " + PART_LINES_MAX + " znodes");
            }
            entries.add(parse(line, version, number));
        }
    }

    private SavedZnode parse(String line, int version, long number) {
        Entry entry;
        try {
            entry = SubtreeFormat.parse(line, version);
        } catch (IllegalArgumentException invalid) {
            throw invalidLine(number, String.valueOf(invalid.getMessage()));
        }
        // Limit the total length of the resulting paths, because each starts with the destination path, which can be
        // long.
        pathChars += top.length() + entry.place().length();
        if (pathChars > PART_BYTES_MAX) {
            throw new RefusedException(
                    RefusedException.TOO_LARGE, "the paths are too long for the console; use zkCli.sh");
        }
        if (Znodes.isSystem(path(entry.place()))) {
            throw invalidLine(number, "would write to " + ZnodePath.ZOOKEEPER + ", which belongs to the server");
        }
        if (withAcl && entry.acl().isEmpty()) {
            throw invalidLine(number, "has no ACL");
        }
        if (withAcl && entry.acl().stream().anyMatch(SavedZnode::isMasked)) {
            throw invalidLine(
                    number,
                    "has an ACL with a hidden password hash; export as a user with the ADMIN permission, or import without ACLs");
        }
        return SavedZnode.persistent(path(entry.place()), entry.data(), entry.acl(), entry.counter());
    }

    private static RefusedException invalidLine(long number, String problem) {
        return new RefusedException(RefusedException.BAD_REQUEST, "line " + number + " " + problem);
    }

    private String path(String relativePath) {
        if (relativePath.isEmpty()) {
            return top;
        }
        return top.equals(ZnodePath.ROOT) ? relativePath : top + relativePath;
    }

    /** Runs a step, and returns its counts. */
    Map<String, Object> run(Step step) {
        if (step == Step.COUNTERS) {
            CounterAdvance counters = CounterAdvance.afterRestore(znodes.session(), COUNTER_BUDGET);
            entries.forEach(counters::add);
            counters.finish();
            return Map.of("refused", counters.failures());
        }
        Report report = new Report();
        WriteOptions.Mode mode = step == Step.CREATE ? WriteOptions.Mode.CREATE_MISSING : WriteOptions.Mode.OVERWRITE;
        SubtreeWriter writer = new SubtreeWriter(
                znodes.session(),
                new WriteOptions(mode, withAcl, 0, step == Step.COMPARE),
                Baseline.whenRead(),
                report);
        entries.forEach(writer::write);
        writer.flush();
        if (step != Step.COMPARE && report.firstFailure().isPresent()) {
            throw refusal(report.firstFailure().get(), report);
        }
        long identical = report.count(Action.KEEP);
        return Map.of(
                "missing",
                report.missing(),
                "different",
                report.total() - report.missing() - identical,
                "identical",
                identical,
                "overwritten",
                report.count(Action.UPDATE),
                "unwritable",
                report.count(Action.DENIED) + report.count(Action.REJECTED) + report.count(Action.SKIP));
    }

    private RefusedException refusal(Report.Failure failure, Report report) {
        boolean lacksParent = failure.code() == ErrorCode.NO_NODE && report.count(Action.SKIP) > 0;
        String path = ResponseLimits.abbreviate(lacksParent ? ZnodePath.parent(failure.path()) : failure.path());
        RefusedException cause = RefusedException.of(failure.code(), path);
        if (failure.code() == ErrorCode.NO_AUTH) {
            cause = znodes.policyDenial(failure.path(), Permissions.CREATE | Permissions.WRITE)
                    .orElse(cause);
        }
        return new RefusedException(
                cause.status(), cause.getMessage() + "; the import is incomplete, and can be repeated");
    }
}
