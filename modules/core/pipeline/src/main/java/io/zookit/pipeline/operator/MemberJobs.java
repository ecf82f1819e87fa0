package io.zookit.pipeline.operator;

import io.zookit.spi.ServerClock;
import io.zookit.wire.MemberQuery;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;

/**
 * Runs each {@link MemberJob} on its own thread, while the operator's tool polls for its output. Every poll is a short query, so a job may take
 * any time and produce any amount of output. A job is cancelled if the polls stop.
 *
 * <p>Used only by the state thread, except for {@link #close}.
 */
public final class MemberJobs implements AutoCloseable {
    /** The limit for each kind, so that history queries cannot keep an operator from freeing disk space. */
    static final int JOBS_MAX = 4;

    static final int IDLE_MILLIS_MAX = 15_000;

    private record Started(JobOutput output, long polledMillis) {}

    /** A job counts toward the limit until its thread has ended and its output is fetched. */
    private record Running(long id, MemberQuery.Kind kind, Thread thread) {}

    private final ServerClock clock;
    private final ThreadFactory threads;
    private final Map<MemberQuery.Kind, MemberJob> kinds;
    private final Map<Long, Started> started = new ConcurrentHashMap<>();
    private final List<Running> running = new CopyOnWriteArrayList<>();
    private volatile boolean closed;
    private long nextId;

    /** @param kinds the job that each kind of query starts */
    public MemberJobs(Map<MemberQuery.Kind, MemberJob> kinds, ServerClock clock, ThreadFactory threads) {
        this.kinds = kinds;
        this.clock = clock;
        this.threads = threads;
        // A tool must not find another job under its id after a restart.
        this.nextId = clock.wallMillis() << 12;
    }

    /** Starts the job of a query, and returns the query's result. */
    synchronized Map<String, ?> start(MemberQuery query) {
        MemberJob job = Objects.requireNonNull(kinds.get(query.kind()), "job");
        running.removeIf(each -> !each.thread().isAlive() && !started.containsKey(each.id()));
        if (closed) {
            return MemberQueries.failure("it is stopping");
        } else if (running.stream().filter(each -> each.kind() == query.kind()).count() >= JOBS_MAX) {
            return MemberQueries.failure("it is running " + JOBS_MAX + " such commands already");
        }
        JobOutput output = new JobOutput();
        Thread thread = threads.newThread(() -> run(job, query, output));
        thread.start();
        long id = nextId++;
        running.add(new Running(id, query.kind(), thread));
        started.put(id, new Started(output, clock.monotonicMillis()));
        return Map.of("job", Long.toString(id));
    }

    private static void run(MemberJob job, MemberQuery query, JobOutput output) {
        String failure = "it has failed; see its log";
        try {
            failure = job.attempt(query, output).orElse(null);
        } finally {
            output.end(failure);
        }
    }

    /** Returns the output that a job has produced since the last call. */
    Map<String, ?> output(long id) {
        Started job = started.get(id);
        if (job == null) {
            return MemberQueries.failure("it has restarted, or the tool was paused for too long");
        }
        JobOutput.Chunk chunk = job.output().fetch();
        if (chunk.more()) {
            started.put(id, new Started(job.output(), clock.monotonicMillis()));
        } else {
            started.remove(id);
        }
        return chunk.fields();
    }

    public void run(long nowMillis) {
        if (started.isEmpty()) {
            return;
        }
        started.forEach((id, job) -> {
            if (nowMillis - job.polledMillis() >= IDLE_MILLIS_MAX) {
                job.output().cancel();
                started.remove(id);
            }
        });
    }

    public long nextDeadlineMillis(long nowMillis) {
        return started.isEmpty()
                ? Long.MAX_VALUE
                : started.values().stream()
                        .mapToLong(job -> job.polledMillis() + IDLE_MILLIS_MAX)
                        .min()
                        .orElse(Long.MAX_VALUE);
    }

    /** Cancels the jobs and waits for their threads. They are not interrupted, because that would close the storage's files. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        started.values().forEach(job -> job.output().cancel());
        try {
            for (Running each : running) {
                each.thread().join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
