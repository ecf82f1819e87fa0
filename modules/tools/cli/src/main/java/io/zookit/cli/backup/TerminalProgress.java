package io.zookit.cli.backup;

import io.zookit.backup.BackupProgress;
import java.io.PrintWriter;
import java.util.Map;

/** A progress counter that is shown only on a terminal, to keep it out of the output of cron jobs. */
public final class TerminalProgress implements BackupProgress {
    /** Set by the script if standard error is a terminal. */
    private static final String PROPERTY = "zookit.terminal";

    private static final long STEP = 1_000;

    private final PrintWriter err;
    private final boolean shown;
    private final String what;
    private long next = STEP;
    private long steps;

    public TerminalProgress(PrintWriter err, Map<String, String> properties, String what) {
        this.err = err;
        this.shown = "true".equals(properties.get(PROPERTY));
        this.what = what;
    }

    @Override
    public void read(long znodes) {
        if (shown && znodes >= next) {
            next = znodes + STEP;
            err.print("\r" + znodes + " " + what);
            err.flush();
        }
    }

    @Override
    public void beginsAgain(String why) {
        next = STEP;
        err.println((shown ? "\r" : "") + why + ": restarting from the beginning");
        err.flush();
    }

    /** Counts one item. */
    public void step() {
        if (++steps % (10 * STEP) == 0) {
            read(steps);
        }
    }

    /** Erases the line that {@link #step} has printed, so that other output can follow. */
    public void erase() {
        if (next > STEP) {
            err.print("\r" + " ".repeat((steps + " " + what).length()) + "\r");
            err.flush();
            next = STEP;
        }
    }

    /** Ends the progress line, if one was printed. */
    void end() {
        if (shown && next > STEP) {
            err.println();
            err.flush();
        }
    }
}
