package io.zookit.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The calls that a worker makes to its job and its runner. The test runs each step itself. */
class WorkerTest {
    private final List<String> calls = new ArrayList<>();
    private final Worker worker = new Worker();
    private JobRunner.Job steps;
    private Runnable duringStep = () -> {};

    private final JobRunner runner = (role, job) -> {
        calls.add("begin " + role);
        steps = job;
        return new JobRunner.Handle() {
            @Override
            public void wake() {
                calls.add("wake");
            }

            @Override
            public void join() {
                calls.add("join");
            }
        };
    };

    private final JobRunner.Job job = new JobRunner.Job() {
        @Override
        public long work() {
            calls.add("work");
            duringStep.run();
            return JobRunner.UNTIL_WOKEN;
        }

        @Override
        public void cancel() {
            calls.add("cancel");
        }

        @Override
        public void afterStop() {
            calls.add("afterStop");
        }
    };

    @Test
    void stopCancelsTheJobAndWaitsBeforeItsFinalWork() {
        worker.start(runner, "purge", job);
        assertEquals(JobRunner.UNTIL_WOKEN, steps.work());
        worker.stop();
        assertEquals(JobRunner.OVER, steps.work());
        assertEquals(List.of("begin purge", "work", "cancel", "wake", "join", "afterStop"), calls);
    }

    @Test
    void aStepThatOverlapsTheStopIsTheLast() {
        worker.start(runner, "purge", job);
        duringStep = worker::stop;
        assertEquals(JobRunner.OVER, steps.work());
    }

    @Test
    void aWorkerThatWasStoppedFirstNeverStarts() {
        worker.wake();
        worker.join();
        worker.stop();
        worker.start(runner, "purge", job);
        assertEquals(List.of(), calls);
    }

    @Test
    void onlyTheFirstStartTakesEffect() {
        worker.start(runner, "first", job);
        worker.start(runner, "second", job);
        assertEquals(List.of("begin first"), calls);
    }

    @Test
    void aFailedStartCanBeRepeated() {
        JobRunner exhausted = (role, begun) -> {
            throw new OutOfMemoryError("unable to create native thread");
        };
        assertThrows(OutOfMemoryError.class, () -> worker.start(exhausted, "first", job));
        worker.start(runner, "second", job);
        assertEquals(List.of("begin second"), calls);
    }

    @Test
    void wakeAndJoinDoNotStopTheJob() {
        worker.start(runner, "snapshot", job);
        worker.wake();
        worker.join();
        assertEquals(JobRunner.UNTIL_WOKEN, steps.work());
        assertEquals(List.of("begin snapshot", "wake", "join", "work"), calls);
    }
}
