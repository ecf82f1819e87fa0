package io.zookit.cli.rollout;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The real output and clock, and the shell that runs the operator's commands. */
class LiveTerminal implements Terminal {
    private static final long PAUSE_MILLIS = 250;

    /** The exit code of {@code timeout(1)}. */
    private static final int EXIT_TIMED_OUT = 124;

    final PrintWriter output;
    private final long timeoutMillis;

    /** @param timeoutMillis the timeout of a command */
    LiveTerminal(PrintWriter output, long timeoutMillis) {
        this.output = output;
        this.timeoutMillis = timeoutMillis;
    }

    /** Runs a command with {@code sh}, and returns its exit code. The member is passed in variables, so that it never becomes part of the code. */
    final int runShell(String command, Map<String, String> variables, Redirect standardOutput) {
        // Do not pass the terminal's input to the command, because ssh would consume the operator's responses.
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", command)
                .redirectInput(Redirect.from(new File("/dev/null")))
                .redirectOutput(standardOutput)
                .redirectError(Redirect.INHERIT)
                .redirectErrorStream(!standardOutput.equals(Redirect.INHERIT));
        builder.environment().putAll(variables);
        output.flush();
        try {
            Process process = builder.start();
            long end = nowMillis() + timeoutMillis;
            while (process.isAlive()) {
                if (nowMillis() >= end) {
                    // Also stop the shell's children. They could otherwise stop or start a server later.
                    process.descendants().forEach(ProcessHandle::destroy);
                    process.destroy();
                    print("The command timed out: " + command);
                    return EXIT_TIMED_OUT;
                }
                pause();
            }
            return process.exitValue();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run sh", e);
        }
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
