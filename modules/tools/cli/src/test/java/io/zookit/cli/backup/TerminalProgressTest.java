package io.zookit.cli.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TerminalProgressTest {
    private final StringWriter err = new StringWriter();
    private final AtomicLong nanos = new AtomicLong();

    private TerminalProgress progress(boolean onTerminal) {
        return new TerminalProgress(
                new PrintWriter(err), Map.of("zookit.terminal", String.valueOf(onTerminal)), "read", nanos::get);
    }

    @Test
    void aFewSlowItemsAreShownAndErased() {
        TerminalProgress progress = progress(true);
        for (int item = 0; item < 4; item++) {
            nanos.addAndGet(TerminalProgress.INTERVAL_NANOS / 2);
            progress.step();
        }
        progress.erase();
        progress.erase();

        assertEquals("\r2 read\r4 read\r      \r", err.toString());
    }

    @Test
    void aFastCommandShowsNothing() {
        TerminalProgress progress = progress(true);
        progress.read(1_000_000);
        progress.erase();

        assertEquals("", err.toString());
    }

    @Test
    void nothingIsShownWithoutATerminal() {
        TerminalProgress progress = progress(false);
        nanos.addAndGet(TerminalProgress.INTERVAL_NANOS);
        progress.step();
        progress.erase();

        assertEquals("", err.toString());
    }
}
