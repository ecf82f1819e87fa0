package io.zookit.cli.rollout;

import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** The real output, clock and signals, and the shell that runs the operator's commands. */
class LiveTerminal implements Terminal {
    private static final long PAUSE_MILLIS = 250;

    /** The exit code of {@code timeout(1)}. */
    private static final int EXIT_TIMED_OUT = 124;

    /** The exit code after a signal is this plus its number, as in a shell. */
    private static final int EXIT_SIGNALLED = 128;

    final PrintWriter output;
    private final long timeoutMillis;
    private final Signals signals = new Signals();
    private final AtomicInteger interruptions = new AtomicInteger();
    private volatile int lastSignal;

    /** @param timeoutMillis the timeout of a command */
    LiveTerminal(PrintWriter output, long timeoutMillis) {
        this.output = output;
        this.timeoutMillis = timeoutMillis;
    }

    /** Runs a rollout, during which signals only count as {@link #interruptions}, and returns the exit code. */
    final int deferringSignals(IntSupplier rollout) {
        signals.redirect(this::onSignal);
        try {
            int code = rollout.getAsInt();
            return lastSignal == 0 ? code : EXIT_SIGNALLED + lastSignal;
        } finally {
            signals.restore();
        }
    }

    /** Waits for the operator's input, during which a signal ends the tool at once. */
    final <T> T prompting(Supplier<T> input) {
        signals.restore();
        try {
            return input.get();
        } finally {
            signals.redirect(this::onSignal);
        }
    }

    /** Only SIGINT counts twice, because {@code timeout} and a closed terminal each send their signal twice. */
    final void onSignal(int number) {
        lastSignal = number;
        if (interruptions.compareAndSet(0, 1)) {
            print(
                    "Stopping once no member is being restarted. To stop at once and end the running command, press Ctrl-C again.");
        } else if (number == Signals.INTERRUPT) {
            interruptions.incrementAndGet();
            signals.restore();
        }
    }

    @Override
    public final int interruptions() {
        return interruptions.get();
    }

    /**
     * Runs a {@link ShellCommand}, and returns its exit code.
     *
     * @throws Interruption after a second Ctrl-C
     */
    final int runShell(String command, Map<String, String> variables, Redirect standardOutput) {
        checkInterruption(true);
        output.flush();
        ShellCommand running = ShellCommand.start(command, variables, standardOutput);
        long end = nowMillis() + timeoutMillis;
        while (running.process().isAlive()) {
            if (interruptions() > 1 || nowMillis() >= end) {
                print((interruptions() > 1 ? "Ending the command: " : "The command timed out: ") + command);
                List<Long> left = running.end();
                if (!left.isEmpty()) {
                    print("This user may not end these processes of the command: " + left);
                }
                checkInterruption(true);
                return EXIT_TIMED_OUT;
            }
            pause();
        }
        return running.process().exitValue();
    }

    @Override
    public final void print(String text) {
        output.println(text);
        output.flush();
    }

    @Override
    public final long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    @Override
    public void pause() {
        try {
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted while waiting for members", cause);
    }
}
