package io.zookit.growth;

/**
 * Counts the steps of one thread. {@link StepAgent} inserts the calls. The bootstrap class loader defines this class, so that the
 * classes of the JDK can call it.
 */
public final class StepCounter {
    private static Thread counted;
    private static long steps;

    private StepCounter() {}

    /** Returns the number of steps that a task takes on the current thread. */
    public static long count(Runnable task) {
        steps = 0;
        counted = Thread.currentThread();
        try {
            task.run();
        } finally {
            counted = null;
        }
        return steps;
    }

    public static void step() {
        add(1);
    }

    public static void add(int count) {
        if (Thread.currentThread() == counted) {
            steps += count;
        }
    }
}
