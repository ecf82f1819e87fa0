package io.zookit.console;

import io.zookit.model.ErrorCode;
import io.zookit.model.Permissions;
import io.zookit.model.ZnodePath;
import io.zookit.subtree.Action;
import io.zookit.subtree.Baseline;
import io.zookit.subtree.CounterAdvance;
import io.zookit.subtree.Report;
import io.zookit.subtree.SavedZnode;
import io.zookit.subtree.SubtreeWriter;
import io.zookit.subtree.WriteOptions;
import io.zookit.subtree.WriteOptions.Mode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Previews and writes an {@link ImportFile}, one batch of znodes per HTTP request. It never deletes a znode. Thread-safe. */
final class SubtreeImport implements Traversal {
    private static final int BATCH_ZNODES_MAX = 2_000;
    private static final int BATCH_BYTES_MAX = 1 << 20;

    /** The number of temporary children with which one request may raise sequence counters. */
    private static final int COUNTER_BUDGET = 10_000;

    /** The job of one pass over the file. */
    private enum Job {
        /** Fails if a missing znode cannot be created. */
        CHECK,
        /** Counts the differences, and finds the first znode that cannot be overwritten. */
        COMPARE,
        CREATE,
        RAISE_COUNTERS,
        OVERWRITE;

        boolean isDryRun() {
            return this == CHECK || this == COMPARE;
        }
    }

    /** What the user has requested. */
    enum Phase {
        PREVIEW,
        CREATE,
        REPLACE
    }

    private final Znodes znodes;
    private final ImportFile file;

    // All guarded by this.
    private final Deque<Job> jobs = new ArrayDeque<>();
    private final Map<String, Object> results = new HashMap<>();
    private @Nullable Phase phase;
    private @Nullable Pass pass;
    private int jobCount;
    private long visited;

    SubtreeImport(Znodes znodes, ImportFile file) {
        this.znodes = znodes;
        this.file = file;
    }

    ImportFile file() {
        return file;
    }

    @Override
    public long heldBytes() {
        return file.heldBytes();
    }

    /** Starts a phase, unless it is the current one. */
    synchronized void enter(Phase requested) {
        if (requested == phase) {
            return;
        }
        phase = requested;
        pass = null;
        visited = 0;
        results.clear();
        jobs.clear();
        jobs.addAll(
                switch (requested) {
                    case PREVIEW -> List.of(Job.CHECK, Job.COMPARE);
                    case CREATE -> List.of(Job.CREATE, Job.RAISE_COUNTERS);
                    // Overwriting comes last, because a new ACL may deny the other writes.
                    case REPLACE -> List.of(Job.CREATE, Job.RAISE_COUNTERS, Job.OVERWRITE);
                });
        jobCount = jobs.size();
    }

    /** Returns the progress of the current phase, and its counts once it is done. */
    @Override
    public synchronized Map<String, Object> next() {
        if (!jobs.isEmpty()) {
            Pass current = pass == null ? new Pass(jobs.element()) : pass;
            pass = current;
            visited += current.advance();
            if (!current.pending.hasNext()) {
                current.finish();
                jobs.remove();
                pass = null;
            }
        }
        Map<String, Object> fields = new HashMap<>(results);
        fields.put("done", jobs.isEmpty());
        fields.put("percent", jobs.isEmpty() ? 100 : 100 * visited / (jobCount * file.znodeCount()));
        return fields;
    }

    /** Returns the refusal for a znode that cannot be written. */
    private RefusedException refusal(Report.Failure failure, Report report, String consequence) {
        boolean lacksParent = failure.code() == ErrorCode.NO_NODE && report.count(Action.SKIP) > 0;
        RefusedException cause = lacksParent
                ? new RefusedException(
                        RefusedException.NOT_FOUND,
                        "the parent " + ResponseLimits.abbreviate(ZnodePath.parent(failure.path()))
                                + " is missing or ephemeral")
                : RefusedException.of(failure.code(), ResponseLimits.abbreviate(failure.path()));
        if (failure.code() == ErrorCode.NO_AUTH) {
            cause = znodes.policyDenial(failure.path(), Permissions.CREATE | Permissions.WRITE)
                    .orElse(cause);
        }
        return new RefusedException(
                cause.status(), "line " + file.lineOf(failure.path()) + ": " + cause.getMessage() + consequence);
    }

    /** One pass over the file. */
    private final class Pass {
        private final Job job;
        private final Iterator<SavedZnode> pending = file.znodes();
        private final Map<String, SavedZnode> batch = new LinkedHashMap<>();
        private final ImportRehearsal rehearsal = new ImportRehearsal(znodes.session(), file);
        private final Report report = new Report(this::rehearse);
        private final SubtreeWriter writer;
        private long refusedCounters;

        Pass(Job job) {
            this.job = job;
            Mode mode = job == Job.COMPARE || job == Job.OVERWRITE ? Mode.OVERWRITE : Mode.CREATE_MISSING;
            WriteOptions options = new WriteOptions(mode, file.withAcl(), 0, job.isDryRun());
            this.writer = new SubtreeWriter(znodes.session(), options, Baseline.whenRead(), report);
            if (job == Job.CHECK) {
                rehearsal.checkParent();
            }
        }

        private void rehearse(Action action, String path) {
            if (job.isDryRun() && action.isChange()) {
                rehearsal.add(action, Objects.requireNonNull(batch.get(path)));
            }
        }

        /** Processes one batch, and returns its number of znodes. */
        int advance() {
            for (long bytes = 0; pending.hasNext() && batch.size() < BATCH_ZNODES_MAX && bytes < BATCH_BYTES_MAX; ) {
                SavedZnode znode = pending.next();
                batch.put(znode.path(), znode);
                bytes += znode.size();
            }
            if (job == Job.RAISE_COUNTERS) {
                CounterAdvance counters = CounterAdvance.afterRestore(znodes.session(), COUNTER_BUDGET);
                batch.values().forEach(counters::add);
                counters.finish();
                refusedCounters += counters.failures();
            } else {
                write();
            }
            int count = batch.size();
            batch.clear();
            return count;
        }

        private void write() {
            if (job == Job.CHECK) {
                batch.values().forEach(rehearsal::checkSize);
            }
            batch.values().forEach(writer::write);
            writer.flush();
            if (job != Job.COMPARE && report.firstFailure().isPresent()) {
                throw refusal(
                        report.firstFailure().get(),
                        report,
                        job == Job.CHECK ? "" : "; the import is incomplete, and can be repeated");
            }
        }

        private Optional<RefusedException> overwriteObstacle() {
            try {
                if (report.count(Action.UPDATE) > 0) {
                    rehearsal.finish();
                }
            } catch (RefusedException refused) {
                return Optional.of(refused);
            }
            return report.firstFailure().map(failure -> refusal(failure, report, ""));
        }

        void finish() {
            switch (job) {
                case CHECK -> results.put("rehearsed", rehearsal.finish());
                case COMPARE -> {
                    results.put("missing", report.missing());
                    results.put("identical", report.count(Action.KEEP));
                    results.put("different", report.total() - report.missing() - report.count(Action.KEEP));
                    results.put("replaceable", report.count(Action.UPDATE));
                    overwriteObstacle()
                            .ifPresent(obstacle -> results.put("obstacle", String.valueOf(obstacle.getMessage())));
                }
                case CREATE -> {
                    results.put("created", report.count(Action.CREATE));
                    results.put("kept", report.count(Action.DIFFERENT));
                }
                case RAISE_COUNTERS -> results.put("refusedCounters", refusedCounters);
                case OVERWRITE -> {
                    results.put("overwritten", report.count(Action.UPDATE));
                    results.put("kept", report.count(Action.DIFFERENT));
                }
            }
        }
    }
}
