package io.zookit.cli.rollout;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@DisabledOnOs(OS.WINDOWS)
class LiveTerminalTest {
    private static final long TIMEOUT_MILLIS = 60_000;

    private final StringWriter printed = new StringWriter();

    @TempDir
    Path directory = Path.of("");

    private int run(LiveTerminal terminal, String command) {
        return terminal.runShell(
                command,
                Map.of("DIR", directory.toString()),
                Redirect.to(directory.resolve("output").toFile()));
    }

    @Test
    void aCommandHasItsOwnProcessGroupOutputAndExitCode() throws IOException {
        // The parent leads a process group only if that group is a new one.
        String command = "kill -0 -$PPID && echo \"it's $DIR\" && echo error >&2 && exit 7";
        assertEquals(7, run(new LiveTerminal(new PrintWriter(printed), TIMEOUT_MILLIS), command));
        assertEquals("it's " + directory + "\nerror\n", Files.readString(directory.resolve("output")));
    }

    @Test
    void aSignalLetsTheCommandFinishAndSetsTheExitCode() {
        LiveTerminal terminal = new LiveTerminal(new PrintWriter(printed), TIMEOUT_MILLIS) {
            @Override
            public void pause() {
                if (interruptions() > 0) {
                    directory.resolve("interrupted").toFile().mkdir();
                }
                super.pause();
            }
        };
        String command = "kill -TERM " + ProcessHandle.current().pid()
                + "; until [ -d \"$DIR/interrupted\" ]; do sleep 0.1; done; exit 7";
        assertEquals(143, terminal.deferringSignals(() -> {
            assertEquals(7, run(terminal, command));
            return 0;
        }));
    }

    @Test
    void aSecondCtrlCEndsTheCommandAndItsChildren() throws IOException {
        Path pid = directory.resolve("pid");
        LiveTerminal terminal = new LiveTerminal(new PrintWriter(printed), TIMEOUT_MILLIS) {
            @Override
            public void pause() {
                if (Files.exists(pid)) {
                    onSignal(Signals.INTERRUPT);
                }
                super.pause();
            }
        };
        assertThrows(
                Interruption.class,
                () -> run(terminal, "cd \"$DIR\"; sleep 600 & echo $! > new; mv new pid; wait; touch continued"));
        ProcessHandle.of(Long.parseLong(Files.readString(pid).strip()))
                .ifPresent(child -> assertTrue(child.info().command().isEmpty(), child::toString));
        assertFalse(Files.exists(directory.resolve("continued")));
    }
}
