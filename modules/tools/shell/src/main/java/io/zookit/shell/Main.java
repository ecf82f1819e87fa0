package io.zookit.shell;

import io.zookit.client.ClientOptions;
import io.zookit.client.SecureSockets;
import io.zookit.client.TlsOption;
import io.zookit.client.TokenFile;
import io.zookit.config.ToolTarget;
import io.zookit.model.ZnodePath;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The entry point of the shell. Runs one command from the arguments, or reads commands from standard input. */
public final class Main {
    static final int EXIT_DONE = 0;
    static final int EXIT_FAILED = 1;
    static final int EXIT_UNKNOWN_COMMAND = 127;

    /** Set by the launch script if standard input is a terminal. */
    private static final String PROMPT_PROPERTY = "zookit.prompt";

    /** Set by the script: whether standard output is a terminal. */
    private static final String OUTPUT_TERMINAL_PROPERTY = "zookit.screen";

    /** Set by the script: whether standard error is a terminal. */
    private static final String ERROR_TERMINAL_PROPERTY = "zookit.terminal";

    private static final String HELP = """
            Usage: zkCli.sh [options] [command [arguments]]

            Runs one command, or reads commands from standard input. "zkCli.sh help" lists the commands.

              -server HOST:PORT[,HOST:PORT]...[/CHROOT]   the servers (default ZK_SERVER, or the local zoo.cfg); also --server
              -timeout MILLISECONDS                       the session timeout (default 30000)
              -r                                          accept a read-only server
              -client-configuration FILE                  a properties file with TLS and SASL settings
              --cert FILE, --key FILE, --cacert FILE      connect over TLS (defaults ZK_CERT, ZK_KEY, ZK_CACERT)
              --token-file FILE                           log in to -server with a token (default ZK_TOKEN_FILE)
              -waitforconnection                          also wait if every address refuses the connection
              -h, --help                                  print this help

            ZK_AUTH=SCHEME:SECRET authenticates the session with -server, like addauth.
            CLIENT_JVMFLAGS passes options to Java. Exit codes: 0 success, 1 failure, 127 unknown command.
            """;

    private Main() {}

    /** Runs the shell and exits with the exit code of the last command. */
    public static void main(String[] args) throws IOException {
        Settings settings = settings(System.getenv(), Boolean.getBoolean(PROMPT_PROPERTY));
        PrintStream out = utf8IfAscii(System.out);
        PrintStream err = utf8IfAscii(System.err);
        System.exit(run(
                List.of(args),
                TlsOption.apply(
                        TokenFile.apply(properties(), System.getenv(TokenFile.VARIABLE)),
                        option -> System.getenv(option.variable())),
                settings,
                new BufferedInputStream(System.in),
                isTerminal(OUTPUT_TERMINAL_PROPERTY) ? TerminalOutput.escaping(out) : out,
                isTerminal(ERROR_TERMINAL_PROPERTY) ? TerminalOutput.escaping(err) : err));
    }

    /** Without a locale, as in most containers, a standard stream is ASCII. Text in znodes is UTF-8. */
    private static PrintStream utf8IfAscii(PrintStream stream) {
        return stream.charset().equals(StandardCharsets.US_ASCII)
                ? new PrintStream(stream, true, StandardCharsets.UTF_8)
                : stream;
    }

    /** Returns whether a stream is a terminal, according to the property that the script sets, or else to the presence of a console. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean isTerminal(String property) {
        return System.getProperty(property) != null ? Boolean.getBoolean(property) : System.console() != null;
    }

    private static Map<String, String> properties() {
        Properties process = System.getProperties();
        Map<String, String> properties = new HashMap<>();
        process.stringPropertyNames().forEach(name -> properties.put(name, process.getProperty(name, "")));
        properties.put(ToolTarget.VARIABLE, System.getenv().getOrDefault(ToolTarget.VARIABLE, ""));
        return properties;
    }

    private static Settings settings(Map<String, String> environment, boolean terminal) {
        boolean windows = "Windows_NT".equals(environment.get("OS"));
        String home = environment.get(windows ? "USERPROFILE" : "HOME");
        return new Settings(
                terminal,
                environment.getOrDefault("VISUAL", environment.getOrDefault("EDITOR", windows ? "notepad" : "vi")),
                home == null ? null : Path.of(home, ".zkcli_history"),
                environment.getOrDefault("ZK_AUTH", ""),
                isTerminal(ERROR_TERMINAL_PROPERTY) ? System.err : null);
    }

    /** @param properties the system properties, which configure TLS and SASL */
    static int run(
            List<String> arguments,
            Map<String, String> properties,
            Settings settings,
            InputStream in,
            PrintStream out,
            PrintStream err)
            throws IOException {

        Deque<String> remaining = new ArrayDeque<>(arguments);
        ClientOptions options;
        try {
            options = parseOptions(remaining, properties, err::println);
        } catch (CommandException invalid) {
            err.println(invalid.getMessage());
            return invalid.exitCode();
        }
        List<String> command = List.copyOf(remaining);
        if (!command.isEmpty() && isHelp(command.get(0))) {
            out.print(HELP);
            out.flush();
            return EXIT_DONE;
        }
        try (Shell shell = new Shell(options, settings, in, out, err)) {
            if (Boolean.parseBoolean(options.properties().get("zookeeper.client.secure"))) {
                SecureSockets sockets = SecureSockets.of(options.properties());
                sockets.certificateWarning(Instant.now()).ifPresent(err::println);
                shell.connectWith(sockets::connect);
            }
            boolean resultOnly = printsOnlyResult(command);
            shell.printEvents(!resultOnly);
            if (!resultOnly) {
                out.println("Connecting to " + options.servers());
            }
            shell.connect(options.servers());
            if (!command.isEmpty()) {
                int exitCode = shell.execute(command);
                shell.printEvents(false);
                return exitCode;
            }
            out.println("Welcome to ZooKeeper!");
            InputEncoding encoding = InputEncoding.of(properties, settings.terminal());
            if (!settings.terminal()) {
                return executeLines(shell, in, encoding, () -> {});
            }
            shell.currentPath(ZnodePath.ROOT);
            return hasLineEditing()
                    ? InteractiveLoop.run(shell, encoding.charset())
                    : runPlainLoop(shell, in, encoding, out);
        } catch (IllegalArgumentException wrongServers) {
            err.println(wrongServers.getMessage());
            return EXIT_FAILED;
        }
    }

    /**
     * Returns whether standard output should contain only the result, without connection messages. That is the case for
     * commands and options that Apache ZooKeeper's CLI does not have.
     */
    private static boolean printsOnlyResult(List<String> command) {
        int end = command.indexOf(Arguments.END_OF_OPTIONS);
        List<String> options = end < 0 ? command : command.subList(0, end);
        return !command.isEmpty()
                && (options.contains("--json")
                        || options.contains("-o")
                        || Shell.EXTENDED_COMMANDS.contains(command.get(0))
                        || SessionCommands.OWN.contains(command.get(0)));
    }

    /** Returns whether JLine is available. A distribution may omit it. */
    private static boolean hasLineEditing() {
        try {
            Class.forName("org.jline.reader.LineReader", false, Main.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** Runs the interactive loop without JLine, leaving line editing to the terminal. */
    private static int runPlainLoop(Shell shell, InputStream in, InputEncoding encoding, PrintStream out)
            throws IOException {
        shell.onConfirmation(question -> {
            print(out, question + Shell.CONFIRM_PROMPT);
            try {
                String answer = readLine(in, encoding);
                return answer != null && answer.strip().equalsIgnoreCase("y");
            } catch (IOException unreadable) {
                throw new UncheckedIOException(unreadable);
            }
        });
        return executeLines(shell, in, encoding, () -> print(out, shell.prompt()));
    }

    private static void print(PrintStream out, String text) {
        out.print(text);
        out.flush();
    }

    /** @param prompt runs before each line is read */
    private static int executeLines(Shell shell, InputStream in, InputEncoding encoding, Runnable prompt)
            throws IOException {
        int exitCode = EXIT_DONE;
        while (!shell.isFinished()) {
            prompt.run();
            String line = readLine(in, encoding);
            if (line == null) {
                return exitCode;
            }
            if (!line.isBlank()) {
                int code = shell.executeLine(line);
                exitCode = shell.isFinished() ? exitCode : code;
            }
        }
        return exitCode;
    }

    /** Reads one line without reading ahead, because a command may take the remaining input as data. */
    private static @Nullable String readLine(InputStream in, InputEncoding encoding) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int next = in.read();
        if (next < 0) {
            return null;
        }
        while (next >= 0 && next != '\n') {
            line.write(next);
            next = in.read();
        }
        String text = encoding.decode(line.toByteArray());
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    /** Removes and parses the options that precede the command. */
    private static ClientOptions parseOptions(
            Deque<String> remaining, Map<String, String> properties, Consumer<String> warnings) {
        ClientOptions options = ClientOptions.of("localhost:2181").withProperties(properties);
        Map<String, String> files = new HashMap<>();
        String servers = properties.getOrDefault(ToolTarget.VARIABLE, "");
        boolean hasServers = !servers.isBlank();
        boolean waits = false;
        while (!remaining.isEmpty() && remaining.peek().startsWith("-") && !isHelp(remaining.peek())) {
            String option = remaining.pop();
            if (option.equals(Arguments.END_OF_OPTIONS)) {
                break;
            }
            String[] nameAndValue = option.split("=", 2);
            if (nameAndValue[0].equals("--server") || option.equals("-server")) {
                servers = nameAndValue.length > 1 ? nameAndValue[1] : value(option, remaining);
                hasServers = true;
                continue;
            }
            if (nameAndValue[0].equals(TokenFile.OPTION)
                    || Stream.of(TlsOption.values())
                            .anyMatch(each -> each.option().equals(nameAndValue[0]))) {
                files.put(nameAndValue[0], nameAndValue.length > 1 ? nameAndValue[1] : value(option, remaining));
                continue;
            }
            if (option.equals("-waitforconnection")) {
                waits = true;
                continue;
            }
            options = switch (option) {
                case "-timeout" -> options.withSessionTimeout(Duration.ofMillis(millis(value(option, remaining))));
                case "-r" -> options.withReadOnly(true);
                case "-client-configuration" ->
                    options.withProperties(ClientConfiguration.read(value(option, remaining), properties));
                // ZooKeeper's shell skips unknown options, and published scripts put this one before the command.
                case "-cmd" -> options;
                default ->
                    throw CommandException.failed(
                            option
                                    + " is not a valid option. The options are -server, -timeout, -r, -client-configuration and -waitforconnection");
            };
        }
        Map<String, String> all = new HashMap<>(TlsOption.apply(
                TokenFile.apply(options.properties(), files.get(TokenFile.OPTION)), each -> files.get(each.option())));
        all.put(ClientOptions.FAIL_IF_REFUSED, Boolean.toString(!waits && !remaining.isEmpty()));
        return hasServers ? options.withServers(servers).withProperties(all) : withLocalServer(options, all, warnings);
    }

    private static ClientOptions withLocalServer(
            ClientOptions options, Map<String, String> properties, Consumer<String> warnings) {
        try {
            ToolTarget local = ToolTarget.ofScripts(properties, warnings);
            return options.withServers(local.server().toString()).withProperties(local.properties());
        } catch (IllegalArgumentException unreadable) {
            // ZooKeeper's shell needs no configuration.
            warnings.accept("Warning: " + unreadable.getMessage() + ". The default address is used.");
            return options.withProperties(properties);
        }
    }

    private static boolean isHelp(String word) {
        return word.equals("--help") || word.equals("-h");
    }

    private static String value(String option, Deque<String> remaining) {
        if (remaining.isEmpty()) {
            throw CommandException.failed("Error: no argument found for option " + option);
        }
        return remaining.pop();
    }

    private static long millis(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException notANumber) {
            throw CommandException.failed("-timeout " + text + ": expected a number of milliseconds");
        }
    }
}
