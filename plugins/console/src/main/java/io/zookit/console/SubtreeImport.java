package io.zookit.console;

import io.zookit.console.ServerSession.Answer;
import io.zookit.model.Acl;
import io.zookit.model.ErrorCode;
import io.zookit.model.OpCode;
import io.zookit.model.SequenceNumbers;
import io.zookit.model.Stat;
import io.zookit.model.SubtreeFormat;
import io.zookit.model.SubtreeFormat.Entry;
import io.zookit.model.ZnodePath;
import io.zookit.wire.JuteReader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Imports one part of a file in {@link SubtreeFormat}. The browser splits the file into parts, each consisting of the
 * header line and some complete lines. The browser sends all parts three times: the first pass compares the parts with
 * the tree, the second writes the znodes, and the third raises the counters for sequential znodes. The server keeps no
 * state between requests, and never deletes a znode.
 */
final class SubtreeImport {
    static final int PART_BYTES_MAX = 2 << 20;
    static final int PART_LINES_MAX = 2_000;

    private static final int BATCH = 64;
    /** The type in the first header of a multi response if the multi has failed. */
    private static final int MULTI_FAILED = -1;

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
    private final List<Entry> entries = new ArrayList<>();
    private long pathChars;
    private int missing;
    private int different;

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

    private Entry parse(String line, int version, long number) {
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
        if (withAcl && entry.acl().stream().anyMatch(Znodes::isMasked)) {
            throw invalidLine(
                    number,
                    "has an ACL with a hidden password hash; export as a user with the ADMIN permission, or import without ACLs");
        }
        return entry;
    }

    private static RefusedException invalidLine(long number, String problem) {
        return new RefusedException(RefusedException.BAD_REQUEST, "line " + number + " " + problem);
    }

    private String path(String place) {
        if (place.isEmpty()) {
            return top;
        }
        return top.equals(ZnodePath.ROOT) ? place : top + place;
    }

    /**
     * Runs a step. Every step except {@link Step#COUNTERS} returns three counts: the znodes that are missing from the
     * tree, those that differ from the file, and those that are identical.
     */
    Map<String, Object> run(Step step) {
        if (step == Step.COUNTERS) {
            return raiseCounters();
        }
        for (List<Entry> batch : batches(entries)) {
            List<ZnodeRequest> requests = plan(batch, step == Step.REPLACE);
            if (step != Step.COMPARE) {
                List<Answer> answers = znodes.attemptAll(requests);
                for (int i = 0; i < requests.size(); i++) {
                    Znodes.check(answers.get(i), requests.get(i));
                }
            }
        }
        return Map.of("missing", missing, "different", different, "identical", entries.size() - missing - different);
    }

    /**
     * Compares a batch of entries with the tree, counts the differences, and returns the write requests that make the
     * tree match the file.
     */
    private List<ZnodeRequest> plan(List<Entry> batch, boolean replace) {
        List<String> paths = batch.stream().map(entry -> path(entry.place())).toList();
        Iterator<Answer> values = znodes.sendAll(OpCode.GET_DATA, paths).iterator();
        Iterator<Answer> acls = znodes.sendAll(OpCode.GET_ACL, paths).iterator();
        List<ZnodeRequest> requests = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            Entry entry = batch.get(i);
            String path = paths.get(i);
            Answer value = values.next();
            Answer acl = acls.next();
            if (value.error() == ErrorCode.NO_NODE.code()) {
                missing++;
                requests.add(ZnodeRequest.create(path, entry.data(), withAcl ? entry.acl() : Acl.OPEN_UNSAFE));
                continue;
            }
            JuteReader live = Znodes.check(value, path);
            boolean sameData = Arrays.equals(live.readBuffer(), entry.data());
            Stat stat = live.readStat();
            boolean sameAcl = !withAcl || Znodes.check(acl, path).readAcls().equals(entry.acl());
            different += sameData && sameAcl ? 0 : 1;
            if (replace && !sameData) {
                requests.add(ZnodeRequest.setData(path, entry.data(), stat.version()));
            }
            if (replace && !sameAcl) {
                requests.add(ZnodeRequest.setAcl(path, entry.acl(), stat.aversion()));
            }
        }
        return requests;
    }

    /**
     * Raises each znode's sequence counter so that it is at least the exported value and exceeds the sequence numbers
     * of the imported children.
     *
     * @return the number of counters that the server refused to raise, in the field {@code refused}
     */
    private Map<String, Object> raiseCounters() {
        String temporaryName = "zookit-import-" + UUID.randomUUID();
        long refused = 0;
        for (List<Map.Entry<String, Integer>> batch :
                batches(List.copyOf(wantedCounters().entrySet()))) {
            Iterator<Answer> stats = znodes.sendAll(
                            OpCode.EXISTS, batch.stream().map(Map.Entry::getKey).toList())
                    .iterator();
            List<ZnodeRequest> requests = new ArrayList<>();
            for (Map.Entry<String, Integer> wanted : batch) {
                Answer stat = stats.next();
                if (stat.error() != ErrorCode.OK.code()
                        || SequenceNumbers.counter(stat.body().readStat()) < wanted.getValue()) {
                    requests.add(ZnodeRequest.raiseCounter(wanted.getKey(), wanted.getValue(), temporaryName));
                }
            }
            refused += znodes.attemptAll(requests).stream()
                    .filter(answer -> answer.error() != ErrorCode.OK.code()
                            || answer.body().readInt() == MULTI_FAILED)
                    .count();
        }
        return Map.of("refused", refused);
    }

    private Map<String, Integer> wantedCounters() {
        Map<String, Integer> wanted = new LinkedHashMap<>();
        for (Entry entry : entries) {
            String path = path(entry.place());
            if (entry.counter() > 0) {
                wanted.merge(path, entry.counter(), Math::max);
            }
            if (!path.equals(ZnodePath.ROOT)) {
                String parent = ZnodePath.parent(path);
                int above = SequenceNumbers.counterAbove(path, wanted.getOrDefault(parent, 0));
                if (above > 0) {
                    wanted.merge(parent, above, Math::max);
                }
            }
        }
        return wanted;
    }

    private static <T> List<List<T>> batches(List<T> all) {
        List<List<T>> batches = new ArrayList<>();
        for (int from = 0; from < all.size(); from += BATCH) {
            batches.add(all.subList(from, Math.min(all.size(), from + BATCH)));
        }
        return batches;
    }
}
