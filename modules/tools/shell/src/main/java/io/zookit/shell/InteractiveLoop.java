package io.zookit.shell;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.reader.impl.history.DefaultHistory;
import org.jline.terminal.Size;
import org.jline.terminal.Sized;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import org.jline.terminal.TerminalBuilder;

/** The interactive terminal loop, with line editing, completion, history and a prompt that shows the current znode. */
final class InteractiveLoop {
    /** Lines that are excluded from the history because they contain passwords. */
    private static final String HISTORY_EXCLUSION = "*addauth*";

    private static final int DEFAULT_COLUMNS = 80;
    private static final int DEFAULT_ROWS = 24;

    private final Shell shell;
    private final Terminal terminal;
    private final LineReader reader;
    /** The entered lines that have not run yet. JLine returns pasted lines as one text. */
    private final Queue<String> pending = new ConcurrentLinkedQueue<>();

    private InteractiveLoop(Shell shell, Terminal terminal) {
        this.shell = shell;
        this.terminal = terminal;
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .appName("zkCli")
                .terminal(terminal)
                .history(new LineHistory())
                .parser(new CompletionParser())
                .completer(new WordCompleter(shell))
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .variable(LineReader.HISTORY_IGNORE, HISTORY_EXCLUSION);
        Path history = shell.settings().history();
        if (history != null && isUsable(history)) {
            builder.variable(LineReader.HISTORY_FILE, history);
        }
        this.reader = builder.build();
    }

    /** The history contains the data of {@code create} and {@code set}, so it is saved only in a private file. */
    private boolean isUsable(Path history) {
        try {
            PrivateFiles.prepare(history);
            return true;
        } catch (IOException failure) {
            // Many containers have no writable home directory, which needs no message.
            if (Files.exists(history)) {
                shell.err().println("The history is not saved in " + history + ": " + failure.getMessage());
            }
            return false;
        }
    }

    /** Reads and executes lines until the input ends, and returns the exit code of the last one. */
    static int run(Shell shell, Charset charset) throws IOException {
        try (Terminal terminal = TerminalBuilder.builder()
                .system(true)
                .dumb(true)
                // Detecting this feature queries the terminal, and discards the input that has already arrived.
                .graphemeCluster(false)
                .encoding(charset)
                .stdinEncoding(charset)
                .stdoutEncoding(charset)
                .stderrEncoding(charset)
                .build()) {
            // A pseudo-terminal may have no size, as in some containers. JLine would then hide the prompt and the line.
            if (terminal.getColumns() == 0 && !terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
                Sized fallback = Size.of(DEFAULT_COLUMNS, DEFAULT_ROWS);
                terminal.setSize(fallback);
            }
            return run(shell, terminal);
        }
    }

    static int run(Shell shell, Terminal terminal) {
        InteractiveLoop loop = new InteractiveLoop(shell, terminal);
        shell.onNotice(loop::notice);
        shell.onConfirmation(loop::confirm);
        return loop.lines();
    }

    private int lines() {
        int exitCode = Main.EXIT_DONE;
        while (!shell.isFinished()) {
            try {
                String line = pending.poll();
                if (line == null) {
                    reader.readLine(prompt()).lines().forEach(pending::add);
                } else if (!line.isBlank()) {
                    int code = execute(line);
                    exitCode = shell.isFinished() ? exitCode : code;
                }
            } catch (UserInterruptException interrupted) {
                // Ctrl-C discards the current line only.
            } catch (EndOfFileException end) {
                return exitCode;
            }
        }
        return exitCode;
    }

    /** Executes a line. Ctrl-C interrupts the command and discards the lines that were pasted after it. */
    private int execute(String line) {
        Thread current = Thread.currentThread();
        SignalHandler before = terminal.handle(Signal.INT, signal -> {
            pending.clear();
            current.interrupt();
        });
        try {
            return shell.executeLine(line);
        } finally {
            terminal.handle(Signal.INT, before);
            // Clear an interrupt that arrived after the command had finished.
            var _ = Thread.interrupted();
        }
    }

    private boolean confirm(String question) {
        try {
            return reader.readLine(literal(question + Shell.CONFIRM_PROMPT))
                    .strip()
                    .equalsIgnoreCase("y");
        } catch (UserInterruptException | EndOfFileException no) {
            return false;
        }
    }

    /** Prints above the line being edited, and refreshes the prompt because the state may have changed. */
    private void notice(String text) {
        if (reader instanceof LineReaderImpl line && reader.isReading()) {
            line.setPrompt(prompt());
        }
        reader.printAbove(TerminalOutput.escape(text));
    }

    private String prompt() {
        return literal(TerminalOutput.escape(shell.prompt()));
    }

    /** Escapes the percent signs that JLine would read as format codes in a prompt. */
    private static String literal(String prompt) {
        return prompt.replace("%", "%%");
    }

    /** Records pasted lines one by one, so that {@link #HISTORY_EXCLUSION} applies to each. */
    private static final class LineHistory extends DefaultHistory {
        @Override
        public void add(Instant time, String text) {
            text.lines().filter(line -> !line.isBlank()).forEach(line -> super.add(time, line));
        }
    }
}
