package io.zookit.pipeline.operator;

import io.zookit.wire.MemberQuery;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.slf4j.LoggerFactory;

/** The work of a query that reads or writes the disk, and therefore runs on its own thread. */
@FunctionalInterface
public interface MemberJob {
    /** Receives the output of a job. Both methods throw {@link java.util.concurrent.CancellationException} once nobody waits for it. */
    interface Output {
        /** Appends bytes. Blocks while the operator's tool has yet to fetch earlier ones. */
        void write(byte[] bytes);

        /** Returns if the job should continue. */
        void checkCancelled();
    }

    /** Runs the job. The message of an exception is reported to the operator. */
    void run(MemberQuery query, Output output);

    /** Runs the job, and returns why it has failed, as a clause about the server. */
    default Optional<String> attempt(MemberQuery query, Output output) {
        try {
            run(query, output);
            return Optional.empty();
        } catch (CancellationException cancelled) {
            return Optional.of("it has lost its leader or is stopping");
        } catch (UnsupportedOperationException omitted) {
            return Optional.of(String.valueOf(omitted.getMessage()));
        } catch (RuntimeException failed) {
            LoggerFactory.getLogger(MemberJob.class)
                    .warn("An operator's job has failed: {}, {}", query.kind(), failed.toString());
            return Optional.of(failed.getMessage() == null ? failed.toString() : failed.getMessage());
        }
    }
}
