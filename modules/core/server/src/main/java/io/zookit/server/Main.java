package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Mode;
import io.zookit.config.keys.BasicKey;
import io.zookit.jobs.Threads;
import io.zookit.kernel.NamedThreads;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.kernel.ServerMemory;
import io.zookit.kernel.StartException;
import io.zookit.kernel.systemd.SystemdNotifier;
import io.zookit.memberstatus.FourLetterClient;
import io.zookit.spi.SettingException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.transport.TransportException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** The server's command-line entry point, which the scripts of a distribution start. */
public final class Main {
    /** The server was shut down on request. */
    static final int EXIT_NORMAL = 0;
    /** An unexpected failure occurred, or the machine or network is not ready. A restart may succeed. */
    static final int EXIT_FAILED = 1;
    /** The command line, the configuration or a plugin is invalid. */
    static final int EXIT_INVALID = 2;
    /** The data directory cannot be used. */
    static final int EXIT_NO_DATA_ACCESS = 3;

    /** The system property through which the scripts pass the plugin directory. */
    private static final String PLUGINS_PROPERTY = "zookit.plugins";

    private Main() {}

    /** Runs the server until it stops, then exits the process with the corresponding exit code. */
    public static void main(String[] args) {
        System.exit(execute(args));
    }

    private static int execute(String[] args) {
        ServerCommandLine invocation;
        try {
            invocation = ServerCommandLine.read(args);
        } catch (IllegalArgumentException invalid) {
            return printUsageError(invalid.getMessage() + System.lineSeparator());
        }
        try {
            return dispatch(invocation);
        } catch (IOException | RuntimeException failure) {
            System.err.println(text(failure));
            return exitCode(failure);
        }
    }

    private static int printUsageError(String reason) {
        System.err.print(reason + ServerCommandLine.USAGE);
        return EXIT_INVALID;
    }

    private static int dispatch(ServerCommandLine invocation) throws IOException {
        String command = invocation.fourLetterCommand();
        if (invocation.isHelpRequested()) {
            System.out.print(ServerCommandLine.USAGE);
        } else if (invocation.isVersionRequested()) {
            System.out.println(ServerVersion.line());
            // Scripts parse the standard output, and expect one line.
            System.err.println(ServerVersion.revision());
        } else if (command != null) {
            System.out.print(FourLetterClient.send(invocation.host(), invocation.port(), command));
        } else if (invocation.isPluginListRequested()) {
            listPlugins(invocation);
        } else if (invocation.arguments().isEmpty()) {
            return printUsageError("");
        } else {
            start(invocation);
        }
        return EXIT_NORMAL;
    }

    private static void listPlugins(ServerCommandLine invocation) {
        Map<String, String> properties = Config.processProperties();
        List<String> arguments = invocation.arguments();
        Config config = arguments.isEmpty() ? Config.builder().build() : Config.read(arguments, properties);
        PrintWriter out = new PrintWriter(System.out, false, Charset.defaultCharset());
        PluginTable.print(Plugins.list(config, pluginSource(invocation, properties)), out);
    }

    private static void start(ServerCommandLine invocation) {
        SystemdNotifier systemd = new SystemdNotifier(System.getenv());
        systemd.extendTimeoutUntilReady(new NamedThreads("start", "systemd"));
        Map<String, String> properties = Config.processProperties();
        // A logging configuration may look up host names.
        DnsCacheTtl.lookUp();
        Thread logging = new NamedThreads("start", "log").newThread(LoggerFactory::getILoggerFactory);
        logging.start();
        Config config = Config.read(invocation.arguments(), properties);
        // The launcher's logging shows this as %X{myid}.
        System.setProperty(
                "zookit.myid",
                config.mode() == Mode.QUORUM
                        ? BasicKey.CONFIG_SERVER_ID.text(config).orElse("")
                        : "");
        PluginSource plugins = PluginSource.read(pluginSource(invocation, properties));

        // Initialize the JVM's random source now, in parallel with logging setup, rather than on first use.
        new SecureRandom().nextInt();
        Optional<String> oversize = ServerMemory.oversizeWarning();
        Threads.join(logging);
        oversize.ifPresent(warning -> LoggerFactory.getLogger(Main.class).warn("{}", warning));
        serve(config, plugins, systemd);
    }

    /**
     * Returns the error text for the operator: the message of an expected failure, or the stack trace of an unexpected
     * one, whose message alone rarely identifies the cause.
     */
    static String text(Exception failure) {
        boolean unexpected = failure instanceof RuntimeException
                && !(failure instanceof ServerFailedException)
                && !isStartupRejection(failure)
                && !isDataFailure(failure);
        if (!unexpected) {
            return String.valueOf(failure.getMessage());
        }
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    /** Returns the exit code for a failure. A service manager restarts the server only after {@link #EXIT_FAILED}. */
    static int exitCode(Exception failure) {
        if (isStartupRejection(failure)) {
            return isTransient(failure) ? EXIT_FAILED : EXIT_INVALID;
        }
        return isDataFailure(failure) ? EXIT_NO_DATA_ACCESS : EXIT_FAILED;
    }

    private static boolean isStartupRejection(Exception failure) {
        return failure instanceof StartException
                || failure instanceof SettingException
                || failure instanceof TransportException;
    }

    private static boolean isDataFailure(Exception failure) {
        return failure instanceof DataDirectoryException || failure instanceof StorageException;
    }

    /**
     * Returns whether the failure may be transient because DNS, a network address, a port or another server was not
     * available yet. A missing file is treated as a configuration error.
     */
    private static boolean isTransient(Exception failure) {
        for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
            boolean file = cause instanceof FileSystemException || cause instanceof FileNotFoundException;
            if (cause instanceof IOException && !file) {
                return true;
            }
        }
        return false;
    }

    private static PluginSource pluginSource(ServerCommandLine invocation, Map<String, String> properties) {
        String given = invocation.plugins();
        String directory = given == null ? properties.get(PLUGINS_PROPERTY) : given;
        return directory == null
                ? PluginSource.services(Main.class.getClassLoader())
                : PluginSource.directories(Path.of(directory));
    }

    private static void serve(Config config, PluginSource source, SystemdNotifier systemd) {
        ZookitServer server = ZookitServer.start(config, source, true);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close, "zookit-shutdown"));
        new NamedThreads("start", "heap").newThread(StartupHeap::releaseLater).start();
        if (!server.isStopped()) {
            systemd.notifyReady();
        }
        server.awaitStop();
    }
}
