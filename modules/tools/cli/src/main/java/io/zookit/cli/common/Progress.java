package io.zookit.cli.common;

import java.io.PrintWriter;

/** A progress counter that updates a single line. */
public final class Progress {
    private static final int STEP = 50_000;

    private final PrintWriter out;
    private final String what;
    private long count;

    public Progress(PrintWriter out, String what) {
        this.out = out;
        this.what = what;
    }

    void one() {
        count++;
        if (count % STEP == 0) {
            out.print("\r" + count + " " + what);
            out.flush();
        }
    }

    /** Prints the final count and ends the line. */
    public void end() {
        end(count);
    }

    /** Ends the line with a total that includes uncounted changes. */
    public void end(long total) {
        out.println((count >= STEP ? "\r" : "") + total + " " + what);
        out.flush();
    }
}
