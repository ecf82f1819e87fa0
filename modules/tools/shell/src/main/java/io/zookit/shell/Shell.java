package io.zookit.shell;

import io.zookit.client.Client;
import io.zookit.client.ClientException;
import io.zookit.client.ClientOptions;
import io.zookit.client.SessionState;
import io.zookit.client.WatchEvent;
import io.zookit.model.ErrorCode;
import io.zookit.model.ZnodePath;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.security.auth.login.CredentialNotFoundException;
import org.jspecify.annotations.Nullable;

/** The state of a running shell: its client, history, current znode and streams. Dispatches commands. */
final class Shell implements AutoCloseable {
    /** The names of the {@link ExtendedCommands}, listed here so that they are available without loading picocli. */
    static final List<String> EXTENDED_COMMANDS =
            List.of("cp", "diff", "du", "edit", "find", "grep", "mirror", "tree", "watch");

    /** The commands whose path defaults to the current znode. */
    private static final List<String> DEFAULT_PATH_COMMANDS = List.of("ls", "get", "stat", "getAcl");

    /** The commands that may have changed znodes when they are interrupted. */
    private static final Set<String> WRITE_COMMANDS = Set.of(
            "create",
            "set",
            "delete",
            "deleteall",
            "setAcl",
            "reconfig",
            "setquota",
            "delquota",
            "cp",
            "mirror",
            "edit");

    static final String INTERRUPTED = "Interrupted.";

    /** The suffix of every confirmation prompt. Only "y" confirms. */
    static final String CONFIRM_PROMPT = " Go on? [y/N] ";

    private final Map<String, Command> commands = new TreeMap<>();
    private final List<String> history = new ArrayList<>();
    private ClientOptions options;
    private final Settings settings;
    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    /** One instance for all watches, because the client notifies each distinct watcher once per event. */
    private final Consumer<WatchEvent> eventPrinter = this::printEvent;

    private Function<ClientOptions, Client> connector = Client::connect;
    private String servers;
    private @Nullable Client client;
    /**
     * The base of relative paths. In a script it is null, and relative paths are invalid, until the first {@code cd}.
     */
    private @Nullable String currentPath;

    private volatile SessionState state = SessionState.CONNECTING;
    private volatile boolean printsEvents = true;
    private volatile boolean closing;
    private volatile Consumer<String> notices;
    private volatile Consumer<String> warnings;
    private @Nullable Predicate<String> confirmation;
    private boolean finished;
    private int progressChars;

    /**
     * @param options the connection options; their listeners are not used
     * @param in the source for commands that read data from standard input
     */
    Shell(ClientOptions options, Settings settings, InputStream in, PrintStream out, PrintStream err) {
        this.options = options;
        this.settings = settings;
        this.servers = options.servers();
        this.in = in;
        this.out = out;
        this.err = err;
        this.notices = out::println;
        this.warnings = err::println;
        ReadCommands.all().forEach(this::add);
        WriteCommands.all().forEach(this::add);
        WatchCommands.all().forEach(this::add);
        QuotaCommands.all().forEach(this::add);
        SessionCommands.all().forEach(this::add);
    }

    private void add(Command command) {
        commands.put(command.name(), command);
    }

    /** Adds a line that is not blank to the history, executes it and returns its exit code. */
    int executeLine(String line) {
        history.add(line);
        return exitCodeOf(() -> run(Arguments.split(line)));
    }

    /** Executes a command and returns its exit code. */
    int execute(List<String> words) {
        return exitCodeOf(() -> run(words));
    }

    private int exitCodeOf(Runnable command) {
        try {
            command.run();
            return Main.EXIT_DONE;
        } catch (CommandException failure) {
            if (!String.valueOf(failure.getMessage()).isEmpty()) {
                err.println(failure.getMessage());
            }
            return failure.exitCode();
        }
    }

    void run(List<String> words) {
        InputEncoding.requireIntact(words);
        String name = words.get(0);
        List<String> rest = words.subList(1, words.size());
        Command command = commands.get(name);
        try {
            if (command != null) {
                command.action().run(this, arguments(command, rest));
            } else if (EXTENDED_COMMANDS.contains(name) || name.equals(InitializeCommand.NAME)) {
                ExtendedCommands.run(this, name, rest);
            } else if (settings.terminal()) {
                throw new CommandException(
                        "Command not found: " + name + ". Run help to list the commands.", Main.EXIT_UNKNOWN_COMMAND);
            } else {
                printUsage();
                throw new CommandException("Command not found: Command not found " + name, Main.EXIT_UNKNOWN_COMMAND);
            }
        } catch (ClientException failure) {
            throw CommandException.failed(
                    failure.getCause() instanceof OutOfMemoryError ? outOfMemory(name) : describe(name, failure));
        } catch (OutOfMemoryError _) {
            throw CommandException.failed(outOfMemory(name));
        } catch (IllegalStateException unexpected) {
            // Client.await wraps the errors of the callback thread.
            throw unexpected.getCause() instanceof OutOfMemoryError
                    ? CommandException.failed(outOfMemory(name))
                    : unexpected;
        } catch (IllegalArgumentException invalid) {
            // An argument that the client rejects must not end the shell and its session.
            throw CommandException.failed(String.valueOf(invalid.getMessage()));
        } catch (UncheckedIOException unreadable) {
            throw CommandException.failed("Cannot read the input: " + unreadable.getCause());
        } finally {
            out.flush();
        }
    }

    private static String outOfMemory(String command) {
        return "The shell has too little memory for " + command + ". Raise ZK_CLIENT_HEAP, its heap in MB."
                + (WRITE_COMMANDS.contains(command) ? "\n" + ErrorMessages.MAY_HAVE_HAPPENED : "");
    }

    private String describe(String command, ClientException failure) {
        if (failure.code() == ErrorCode.CONNECTION_LOSS
                && Thread.currentThread().isInterrupted()) {
            return INTERRUPTED + (WRITE_COMMANDS.contains(command) ? "\n" + ErrorMessages.MAY_HAVE_HAPPENED : "");
        }
        return ErrorMessages.of(failure) + (failure.code() == ErrorCode.NO_NODE ? chrootHint() : "");
    }

    private String chrootHint() {
        Client current = client;
        if (current == null || current.chroot().isEmpty()) {
            return "";
        }
        try {
            return current.blocking().stat(ZnodePath.ROOT, null).isPresent()
                    ? ""
                    : "\nThe chroot " + current.chroot() + " does not exist. To create it, run: create -p /";
        } catch (ClientException unknown) {
            return "\nThe path is relative to the chroot " + current.chroot() + ".";
        }
    }

    private Arguments arguments(Command command, List<String> words) {
        Arguments arguments = Arguments.of(command, words);
        if (arguments.operands().isEmpty() && currentPath != null && DEFAULT_PATH_COMMANDS.contains(command.name())) {
            arguments = arguments.withPath(currentPath);
        }
        if (arguments.operands().size() < command.operandsMin()) {
            throw CommandException.failed(command.usage());
        }
        if (!command.isForPath() || arguments.operands().isEmpty()) {
            return arguments;
        }
        boolean sequential = command.name().equals("create") && arguments.has("s");
        return arguments.withPath(sequential ? sequentialPrefix(arguments.path()) : path(arguments.path()));
    }

    /** Resolves the path prefix of a sequential znode, which may end with a slash. */
    private String sequentialPrefix(String typed) {
        String example = path(typed + "1");
        return example.substring(0, example.length() - 1);
    }

    /**
     * Resolves a typed path to an absolute one.
     *
     * @throws CommandException if it is invalid
     */
    String path(String typed) {
        // In a script, an empty name usually comes from an unset variable, and dropping it would select the parent.
        boolean literal = typed.isEmpty() || (!promptsForConfirmation() && (typed + "/").contains("//"));
        String path = currentPath == null || literal ? typed : resolve(currentPath, typed);
        String problem = ErrorMessages.problem(path);
        if (problem != null) {
            throw CommandException.failed(problem);
        }
        return path;
    }

    static String resolve(String currentPath, String typed) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : (typed.startsWith("/") ? typed : currentPath + "/" + typed).split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return "/" + String.join("/", names);
    }

    /** Returns the path of the current znode. */
    String currentPath() {
        return currentPath == null ? ZnodePath.ROOT : currentPath;
    }

    void currentPath(String path) {
        currentPath = path;
    }

    Client client() {
        if (client == null || state.isFinal()) {
            throw CommandException.failed("Not connected");
        }
        return client;
    }

    /** Returns the event printer if the command has {@code -w}, otherwise {@code null}. */
    @Nullable
    Consumer<WatchEvent> watcher(Arguments arguments) {
        return arguments.has("w") ? eventPrinter : null;
    }

    /** Returns the watcher that prints each event. */
    Consumer<WatchEvent> eventPrinter() {
        return eventPrinter;
    }

    private void printEvent(WatchEvent event) {
        printEvent("SyncConnected", WatchCommands.name(event.type()), event.path(), event.zxid());
    }

    private void printEvent(String stateName, String type, @Nullable String path, long zxid) {
        if (printsEvents) {
            notices.accept("\nWATCHER::\n\nWatchedEvent state:" + stateName + " type:" + type + " path:" + path
                    + " zxid: " + zxid);
        }
    }

    private void onStateChange(SessionState next) {
        state = next;
        if (closing && next == SessionState.CLOSED) {
            // Do not print the event for closing the session, because scripts read the result of their last command
            // from the last line of output.
            return;
        }
        printEvent(
                switch (next) {
                    case CONNECTING -> "Disconnected";
                    case CONNECTED -> "SyncConnected";
                    case CONNECTED_READ_ONLY -> "ConnectedReadOnly";
                    case EXPIRED -> "Expired";
                    case AUTH_FAILED -> "AuthFailed";
                    case CLOSED -> "Closed";
                },
                "None",
                null,
                WatchEvent.NO_ZXID);
    }

    boolean printsEvents() {
        return printsEvents;
    }

    void printEvents(boolean wanted) {
        printsEvents = wanted;
    }

    /** Sets the destination of events and warnings, which may arrive while a line is being typed. */
    void onNotice(Consumer<String> listener) {
        notices = listener;
        warnings = listener;
    }

    /** Prints a connection failure immediately, instead of only when a waiting command times out. */
    private void warn(String problem) {
        warnings.accept(problem + "\nThe client keeps retrying.");
    }

    /** Returns the prompt, which shows the servers, the session state and the current znode. It has no colors, because expect scripts match it. */
    String prompt() {
        String path = currentPath().equals("/") ? "" : currentPath() + " ";
        return "[zk: " + servers + "(" + state.name() + ") " + path + history.size() + "] ";
    }

    /** Sets the confirmation prompt for large deletions. Without a prompt, such deletions proceed unconfirmed. */
    void onConfirmation(Predicate<String> prompt) {
        confirmation = prompt;
    }

    /** Returns whether large deletions need confirmation. */
    boolean promptsForConfirmation() {
        return confirmation != null;
    }

    /** Replaces the line that shows a command's progress on a terminal. An empty text erases it. */
    void progress(String text) {
        PrintStream terminal = settings.progress();
        if (terminal != null && progressChars + text.length() > 0) {
            terminal.print("\r" + " ".repeat(progressChars) + "\r" + text);
            terminal.flush();
            progressChars = text.length();
        }
    }

    /** @throws CommandException if the user declines */
    void confirm(String question) {
        if (confirmation != null && !confirmation.test(question)) {
            throw CommandException.failed("Nothing was changed.");
        }
    }

    /**
     * Closes the current session and connects to the given servers.
     *
     * @throws IllegalArgumentException if the connect string is invalid; the current session is then kept
     */
    void connect(String connectString) {
        Client.checkServers(connectString);
        disconnect();
        servers = connectString;
        state = SessionState.CONNECTING;
        client = open(connectString);
        // The credentials were meant for the servers on the command line, so the connect command does not send them
        // to others.
        if (connectString.equals(options.servers())) {
            authenticate(client);
        }
    }

    /** Sets how later sessions are opened. */
    void connectWith(Function<ClientOptions, Client> next) {
        connector = next;
    }

    /** Opens a client. Like ZooKeeper's shell, this one continues without a login if the user has no Kerberos ticket. */
    private Client open(String connectString) {
        try {
            return connector.apply(options(connectString)
                    .withStateListener(this::onStateChange)
                    .withTroubleListener(this::warn));
        } catch (IllegalArgumentException failure) {
            if (!(failure.getCause() instanceof CredentialNotFoundException)) {
                throw failure;
            }
            err.println("Warning: the Kerberos ticket cache has no valid ticket; continuing without a login."
                    + " To log in, run kinit and restart the shell.");
            Map<String, String> properties = new HashMap<>(options.properties());
            properties.put("zookeeper.sasl.client", "false");
            options = options.withProperties(properties);
            return open(connectString);
        }
    }

    private void authenticate(Client session) {
        String credentials = settings.credentials();
        int colon = credentials.indexOf(':');
        if (colon > 0) {
            // Rejected credentials end the session, so the next request reports the failure.
            var _ = session.authenticate(
                    credentials.substring(0, colon),
                    credentials.substring(colon + 1).getBytes(StandardCharsets.UTF_8));
        } else if (!credentials.isEmpty()) {
            throw new IllegalArgumentException("ZK_AUTH: expected SCHEME:SECRET, such as digest:USER:PASSWORD");
        }
    }

    void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    /** Returns the client options for a connect string. Only the servers on the command line get the token. */
    ClientOptions options(String connectString) {
        Map<String, String> properties = new HashMap<>(options.properties());
        if (!withoutChroot(connectString).equals(withoutChroot(options.servers()))) {
            properties.remove(ClientOptions.TOKEN_FILE);
        }
        return options.withServers(connectString).withProperties(properties);
    }

    static String withoutChroot(String servers) {
        return servers.split("/", 2)[0];
    }

    Settings settings() {
        return settings;
    }

    /** Prints the usage of the commands shared with Apache ZooKeeper's CLI. */
    void printUsage() {
        err.println("ZooKeeper -server host:port -client-configuration properties-file cmd args");
        commands.values().stream()
                .filter(command -> !SessionCommands.OWN.contains(command.name()))
                .forEach(command -> err.println("\t" + command.usage()));
    }

    /** Returns the usage line of a command, or an empty string if it is unknown or parsed by picocli. */
    String usage(String name) {
        Command command = commands.get(name);
        return command == null ? "" : command.usage();
    }

    Map<String, Command> commands() {
        return commands;
    }

    List<String> history() {
        return history;
    }

    SessionState state() {
        return state;
    }

    String servers() {
        return servers;
    }

    InputStream in() {
        return in;
    }

    PrintStream out() {
        return out;
    }

    PrintStream err() {
        return err;
    }

    void quit() {
        finished = true;
    }

    boolean isFinished() {
        return finished;
    }

    @Override
    public void close() {
        closing = true;
        disconnect();
    }
}
