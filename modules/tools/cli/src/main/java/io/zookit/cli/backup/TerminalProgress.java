package io.zookit.cli.backup;

import io.zookit.backup.BackupProgress;
import java.io.PrintWriter;
import java.util.Map;
import java.util.function.LongSupplier;

/** A progress counter that is shown only on a terminal, to keep it out of the output of cron jobs. */
public final class TerminalProgress implements BackupProgress {
    /** Set by the script if standard error is a terminal. */
    private static final String PROPERTY = "zookit.terminal";

    /** Time decides when the line is updated, because one item can be a multi with thousands of operations. */
    static final long INTERVAL_NANOS = 200_000_000;

    private final PrintWriter err;
    private final boolean shown;
    private final String what;
    private final LongSupplier nanoTime;
    private long updatedNanos;
    private long steps;
    private String line = "";

    public TerminalProgress(PrintWriter err, Map<String, String> properties, String what) {
        this(err, properties, what, System::nanoTime);
    }

    TerminalProgress(PrintWriter err, Map<String, String> properties, String what, LongSupplier nanoTime) {
        this.err = err;
        this.shown = "true".equals(properties.get(PROPERTY));
        this.what = what;
        this.nanoTime = nanoTime;
        this.updatedNanos = nanoTime.getAsLong();
    }

    @Override
    public void read(long znodes) {
        if (shown && nanoTime.getAsLong() - updatedNanos >= INTERVAL_NANOS) {
            updatedNanos = nanoTime.getAsLong();
            line = znodes + " " + what;
            err.print("\r" + line);
            err.flush();
        }
    }

    @Override
    public void beginsAgain(String why) {
        erase();
        err.println(why + ": restarting from the beginning");
        err.flush();
    }

    /** Counts one item. */
    public void step() {
        read(++steps);
    }

    /** Erases the progress line, so that other output can follow. */
    public void erase() {
        if (!line.isEmpty()) {
            err.print("\r" + " ".repeat(line.length()) + "\r");
            err.flush();
            line = "";
        }
    }
}
