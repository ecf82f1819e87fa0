package io.zookit.pipeline.operator;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.fixtures.ManualClock;
import io.zookit.wire.MemberQuery;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MemberJobsTest {
    private static final MemberQuery QUERY = new MemberQuery(MemberQuery.Kind.HISTORY, 0);

    private final ManualClock clock = new ManualClock(1_000);
    private final Map<MemberQuery.Kind, MemberJob> kinds = new HashMap<>();
    private final MemberJobs jobs = new MemberJobs(kinds, clock, Thread::new);

    @AfterEach
    void close() {
        jobs.close();
    }

    private long start(MemberJob job) {
        kinds.put(QUERY.kind(), job);
        return Long.parseLong((String) jobs.start(QUERY).get("job"));
    }

    private long startEndless(CountDownLatch ended) {
        return start((query, output) -> {
            try {
                while (true) {
                    output.write(new byte[1_000]);
                }
            } finally {
                ended.countDown();
            }
        });
    }

    @Test
    void outputOfAnySizeArrivesInBoundedParts() {
        byte[] expected = new byte[5 * JobOutput.BYTES_MAX + 1];
        new Random(1).nextBytes(expected);
        long id = start((query, output) -> output.write(expected));

        ByteArrayOutputStream received = new ByteArrayOutputStream();
        Map<String, ?> part;
        do {
            part = jobs.output(id);
            byte[] bytes = Base64.getDecoder().decode((String) part.get("output"));
            assertTrue(bytes.length <= JobOutput.BYTES_MAX);
            received.writeBytes(bytes);
        } while (part.containsKey("more"));

        assertArrayEquals(expected, received.toByteArray());
        assertEquals(Long.MAX_VALUE, jobs.nextDeadlineMillis(clock.monotonicMillis()));
    }

    @Test
    void aFailureReachesTheOperator() {
        long id = start((query, output) -> {
            throw new IllegalStateException("the disk has failed");
        });

        Map<String, ?> part;
        do {
            part = jobs.output(id);
        } while (part.containsKey("more"));

        assertEquals(Map.of("error", "the disk has failed"), part);
    }

    @Test
    void aJobRunsUntilThePollsStop() throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        long id = startEndless(ended);
        for (int polls = 0; polls < 10; polls++) {
            clock.forward(MemberJobs.IDLE_MILLIS_MAX - 1);
            jobs.run(clock.monotonicMillis());
            assertTrue(jobs.output(id).containsKey("more"));
        }

        jobs.run(jobs.nextDeadlineMillis(clock.monotonicMillis()));

        ended.await();
        assertTrue(jobs.output(id).containsKey("error"));
    }

    @Test
    void theNumberOfJobsIsLimitedAndCloseEndsThem() {
        CountDownLatch ended = new CountDownLatch(MemberJobs.JOBS_MAX);
        for (int i = 0; i < MemberJobs.JOBS_MAX; i++) {
            startEndless(ended);
        }
        assertTrue(jobs.start(QUERY).containsKey("error"));
        kinds.put(MemberQuery.Kind.RECLAIM, (query, output) -> {});
        assertTrue(jobs.start(new MemberQuery(MemberQuery.Kind.RECLAIM, 0)).containsKey("job"));

        jobs.close();

        assertEquals(0, ended.getCount());
    }
}
