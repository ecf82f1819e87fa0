package io.zookit.health;

import io.zookit.wire.MemberQuery;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Runs history queries and purges on the members of an ensemble, and collects their output. Not thread-safe. */
public final class JobQueries {
    private static final long POLL_MILLIS_MAX = 200;

    private final ControlChannel channel;

    public JobQueries(ControlChannel channel) {
        this.channel = channel;
    }

    /** Returns the ids of all members, starting with the connected server. */
    public List<Long> members() throws InterruptedException {
        return new MemberRound(channel).ids();
    }

    /**
     * Starts a job on a member, and returns its whole output.
     *
     * @param timeoutMillis how long to wait for the job, or {@link Long#MAX_VALUE}
     * @throws QueryException if the member cannot run it, with a reason that can follow a colon
     */
    public byte[] run(long serverId, MemberQuery query, long timeoutMillis) throws InterruptedException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        run(serverId, query, timeoutMillis, output::writeBytes);
        return output.toByteArray();
    }

    /** Like {@link #run(long, MemberQuery, long)}, but passes on each part of the output as it arrives. */
    public void run(long serverId, MemberQuery query, long timeoutMillis, Consumer<byte[]> output)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        long job = MemberRound.run(channel, serverId, query).id("job");
        MemberQuery poll = new MemberQuery(MemberQuery.Kind.JOB_OUTPUT, job);
        long pauseMillis = 0;
        while (true) {
            Fields part = MemberRound.run(channel, serverId, poll);
            byte[] bytes = Base64.getDecoder().decode(part.text("output"));
            output.accept(bytes);
            if (!part.flag("more")) {
                return;
            } else if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) > timeoutMillis) {
                throw new QueryException("it did not finish within " + timeoutMillis + " ms");
            }
            pauseMillis = bytes.length > 0 ? 0 : Math.min(POLL_MILLIS_MAX, 2 * pauseMillis + 1);
            TimeUnit.MILLISECONDS.sleep(pauseMillis);
        }
    }
}
