package io.zookit.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parsed command line of the server. The tools use a library for this, but the server parses by hand, because one
 * more module on the module path would slow every startup, even without options.
 */
final class ServerCommandLine {
    private static final String PLUGINS = "--plugins";
    private static final String LIST_PLUGINS = "--list-plugins";
    private static final String WORD = "--word";
    private static final String HOST = "--host";
    private static final String PORT = "--port";
    private static final String HELP = "--help";
    private static final String VERSION = "--version";
    private static final int DEFAULT_CLIENT_PORT = 2181;

    static final String USAGE = """
            Usage: zookit [-hV] [--list-plugins] [--host=HOST] [--plugins=DIR]
                          [--port=PORT] [--word=WORD] [CONFIG...]
            A coordination server compatible with ZooKeeper's protocols and zoo.cfg.
                  [CONFIG...]      The configuration file; or client port, data directory,
                                     tick time and connections per address.
                  --plugins=DIR    The plugins directory, one subdirectory per plugin.
                  --list-plugins   Print the installed and selected plugins and exit.
                  --word=WORD      Send a four-letter command to a server and exit.
                  --host=HOST      The server's host, with --word.
                  --port=PORT      The server's port, with --word.
              -h, --help           Show this help message and exit.
              -V, --version        Print version information and exit.
            """;

    private final Map<String, String> options = new HashMap<>();
    private final List<String> arguments = new ArrayList<>();
    private int port = DEFAULT_CLIENT_PORT;

    private ServerCommandLine() {}

    /**
     * Separates the options, which may appear in any position, from the configuration arguments.
     *
     * @throws IllegalArgumentException if an option is unknown, repeated or lacks a valid value
     */
    static ServerCommandLine read(String... args) {
        ServerCommandLine invocation = new ServerCommandLine();
        for (int i = 0; i < args.length; i++) {
            String arg = args[i];
            if (!arg.startsWith("-")) {
                invocation.arguments.add(arg);
                continue;
            }
            int equals = arg.indexOf('=');
            String name = equals < 0 ? arg : arg.substring(0, equals);
            String parameter = parameterOf(name);
            if (parameter == null) {
                invocation.set(switchOf(arg), "");
            } else if (equals >= 0) {
                invocation.set(name, arg.substring(equals + 1));
            } else if (++i < args.length) {
                invocation.set(name, args[i]);
            } else {
                throw new IllegalArgumentException(
                        "Missing required parameter for option '" + name + "' (" + parameter + ")");
            }
        }
        return invocation;
    }

    private static @Nullable String parameterOf(String option) {
        return switch (option) {
            case PLUGINS -> "DIR";
            case WORD -> "WORD";
            case HOST -> "HOST";
            case PORT -> "PORT";
            default -> null;
        };
    }

    private static String switchOf(String arg) {
        return switch (arg) {
            case LIST_PLUGINS -> LIST_PLUGINS;
            case "-h", HELP -> HELP;
            case "-V", VERSION -> VERSION;
            default -> throw new IllegalArgumentException("Unknown option: '" + arg + "'");
        };
    }

    private void set(String option, String value) {
        if (option.equals(PORT)) {
            port = number(value);
        }
        if (options.putIfAbsent(option, value) != null) {
            throw new IllegalArgumentException("option '" + option + "' should be specified only once");
        }
    }

    private static int number(String value) {
        try {
            return Integer.parseInt(value);
        } catch (NumberFormatException malformed) {
            throw new IllegalArgumentException(
                    "Invalid value for option '" + PORT + "': '" + value + "' is not an int", malformed);
        }
    }

    boolean isHelpRequested() {
        return options.containsKey(HELP);
    }

    boolean isVersionRequested() {
        return options.containsKey(VERSION);
    }

    boolean isPluginListRequested() {
        return options.containsKey(LIST_PLUGINS);
    }

    /** Returns the plugin directory, or null if none was given. */
    @Nullable
    String plugins() {
        return options.get(PLUGINS);
    }

    /** Returns the four-letter command to send, or null if none was given. */
    @Nullable
    String fourLetterCommand() {
        return options.get(WORD);
    }

    /** Returns the host to which the four-letter command is sent. */
    String host() {
        return options.getOrDefault(HOST, "127.0.0.1");
    }

    /** Returns the port to which the four-letter command is sent. */
    int port() {
        return port;
    }

    /** Returns the positional arguments: the configuration file, or the values that replace it. */
    List<String> arguments() {
        return arguments;
    }
}
