package io.zookit.snapshotting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryApplierTest {
    private static final int MANY = 2 * RecoveryApplier.CHANGES_AT_ONCE;

    private final List<Thread> threads = new ArrayList<>();
    private final List<Integer> done = new ArrayList<>();

    private Thread thread(Runnable work) {
        Thread thread = new Thread(work);
        threads.add(thread);
        return thread;
    }

    private void run(int changes, IntConsumer change) {
        try (RecoveryApplier work = new RecoveryApplier(this::thread)) {
            IntStream.range(0, changes).forEach(number -> work.add(() -> change.accept(number), 1, 100));
            work.finish();
        }
    }

    @Test
    void fewChangesNeedNoThread() {
        run(RecoveryApplier.CHANGES_AT_ONCE, done::add);

        assertEquals(RecoveryApplier.CHANGES_AT_ONCE, done.size());
        assertEquals(List.of(), threads);
    }

    @Test
    @Timeout(60)
    void manyChangesAreDoneInOrderByOneThreadThatEnds() throws InterruptedException {
        run(MANY, done::add);

        assertEquals(IntStream.range(0, MANY).boxed().toList(), done);
        assertEquals(1, threads.size());
        threads.get(0).join();
    }

    @Test
    void theCallerDoesAllWhenTheSystemHasNoThreadLeft() {
        try (RecoveryApplier work = new RecoveryApplier(task -> {
            throw new OutOfMemoryError("unable to create native thread");
        })) {
            IntStream.range(0, MANY).forEach(number -> work.add(() -> done.add(number), 1, 100));
            work.finish();
        }

        assertEquals(IntStream.range(0, MANY).boxed().toList(), done);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, RecoveryApplier.CHANGES_AT_ONCE, MANY - 2_000, MANY - 1})
    void aFailureReachesTheCallerAndNothingIsDoneAfterIt(int failing) {
        RuntimeException failure = new IllegalStateException("broken");
        IntConsumer change = number -> {
            if (number == failing) {
                throw failure;
            }
            done.add(number);
        };

        assertSame(failure, assertThrows(RuntimeException.class, () -> run(MANY, change)));
        assertEquals(failing, done.size());
    }
}
