package io.zookit.pipeline.query;

import io.zookit.wire.MemberQuery;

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
}
