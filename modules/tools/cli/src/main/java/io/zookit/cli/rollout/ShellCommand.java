package io.zookit.cli.rollout;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * An operator's command that Ctrl-C does not reach. It runs in a process group of its own, because programs such as a multiplexed {@code ssh} handle
 * SIGINT even if they inherit it as ignored. It stays in the terminal's session, so that {@code ssh} and {@code sudo} can prompt.
 */
record ShellCommand(Process process) {
    private static final long END_SECONDS = 2;

    /** Bash takes the terminal back from a job only if it has started with that terminal as its standard error. */
    private static final String LAUNCHER = """
            exec 3>&2
            if (exec 2>/dev/tty) 2>/dev/null; then exec 2>/dev/tty; fi
            exec bash -c "$0" bash "$1"
            """;

    private static final String SUPERVISOR = """
            job() {
              exec 2>&3 3>&-
              # Ctrl-C also ends the reader of a pipe, such as tee. The command's next write must not fail.
              [ ! -p /dev/fd/1 ] || exec > >(cat 2>/dev/null || cat >/dev/null)
              [ ! -p /dev/fd/2 ] || exec 2> >(cat >&2 2>/dev/null || cat >/dev/null)
              sh -c "$1" &
              # After a prompt, the terminal signals this group instead of the tool's.
              trap 'kill -INT $PPID' INT
              # ssh and sudo stop themselves before a prompt, possibly after fg has continued the group.
              while kill -0 $!; do sleep 0.1; kill -CONT 0; done 2>/dev/null
              wait $!
            }
            exec 2>/dev/null
            trap '' INT TSTP
            set -m
            job "$1" &
            trap '' HUP QUIT TERM
            wait $!
            code=$?
            # The job stops when it prompts. If the tool is in the background, stty stops it until the terminal is its own to pass on.
            while kill -0 $!; do
              set +m; sleep 0.1; stty "$(stty -g </dev/tty)" </dev/tty; set -m
              fg >/dev/null 2>/dev/tty
              code=$?
            done
            exit $code
            """;

    /** Starts a command with {@code sh}. The member is passed in variables, so that it never becomes part of the code. */
    static ShellCommand start(String command, Map<String, String> variables, Redirect standardOutput) {
        // Do not pass the terminal's input to the command, because ssh would consume the operator's responses.
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", LAUNCHER, SUPERVISOR, command)
                .redirectInput(Redirect.from(new File("/dev/null")))
                .redirectOutput(standardOutput)
                .redirectError(Redirect.INHERIT)
                .redirectErrorStream(!standardOutput.equals(Redirect.INHERIT));
        builder.environment().putAll(variables);
        try {
            return new ShellCommand(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run sh", e);
        }
    }

    /** Ends the command with its children, which could otherwise stop or start a server later. Returns the ids of the processes that may not be ended. */
    List<Long> end() {
        List<ProcessHandle> all = process.descendants().toList();
        all.forEach(ProcessHandle::destroy);
        // A prompt restores the terminal's echo, and the supervisor returns the terminal.
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .thenCompose(_ -> process.onExit())
                .completeOnTimeout(process, END_SECONDS, TimeUnit.SECONDS)
                .join();
        process.destroyForcibly();
        return all.stream()
                .filter(each -> !each.destroyForcibly() && each.isAlive())
                .map(ProcessHandle::pid)
                .toList();
    }
}
