package io.zookit.tck;

import io.zookit.config.Config;
import io.zookit.kernel.InstalledPlugin;
import io.zookit.kernel.PluginSource;
import io.zookit.kernel.Plugins;
import io.zookit.spi.PluginKind;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server in a separate Java process, with the modules on the test's class path and one plugin from its built
 * directory.
 */
final class ServerProcess implements AutoCloseable {
    private static final String SERVER = "io.zookit.server";
    private static final String UNDER_TEST = "plugin-under-test";
    private static final String READY = "ready on port ";
    /** The port value of a server that is not serving. */
    private static final int NONE = -1;
    /** The prefix of the service names that identify a plugin. The next segment is the plugin kind. */
    private static final String CONTRACTS = "io.zookit.spi.";
    /** The storage used when testing other plugin kinds. It needs no libraries. */
    private static final String MEMORY = "memory";

    private static final String STORAGE = "plugin.storage";

    /** The file in the server's directory to which a failed server writes the cause. */
    private static final String FAILURE = "failure.txt";

    private final Path home;
    private final Process process;
    private final List<String> output = new ArrayList<>();
    private final int port;

    private ServerProcess(Path home, Process process) throws IOException {
        this.home = home;
        this.process = process;
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        int found = NONE;
        try (Deadline deadline = Deadline.kills(process)) {
            for (String line = lines.readLine(); line != null; line = found == NONE ? lines.readLine() : null) {
                output.add(line);
                found = line.startsWith(READY) ? Integer.parseInt(line.substring(READY.length())) : NONE;
            }
            if (deadline.isOver()) {
                output.add("the server neither served nor exited within " + Deadline.SECONDS
                        + " seconds, and was killed: a plugin's start method must return");
            }
        }
        port = found;
        // Forward the plugin's output to the test, so that the pipe does not fill up.
        Thread printer = new Thread(() -> forward(lines), "output of a server");
        printer.setDaemon(true);
        printer.start();
    }

    private static void forward(BufferedReader lines) {
        try {
            lines.lines().forEach(System.out::println);
        } catch (UncheckedIOException closed) {
            // Killing the process closes its output.
        }
    }

    /** Kills the process when the test has waited too long for an operation. */
    private static final class Deadline extends TimerTask implements AutoCloseable {
        static final int SECONDS = 60;

        private final Timer timer = new Timer("deadline of a server", true);
        private final Process process;
        private volatile boolean over;

        private Deadline(Process process) {
            this.process = process;
        }

        static Deadline kills(Process process) {
            Deadline deadline = new Deadline(process);
            deadline.timer.schedule(deadline, TimeUnit.SECONDS.toMillis(SECONDS));
            return deadline;
        }

        @Override
        public void run() {
            over = true;
            process.destroyForcibly();
        }

        boolean isOver() {
            return over;
        }

        @Override
        public void close() {
            timer.cancel();
        }
    }

    /**
     * Starts a server and waits until it is serving or has exited.
     *
     * @param home the server's directory, prepared by {@link #install}
     * @param configuration additional {@code zoo.cfg} keys
     */
    static ServerProcess start(Path home, Map<String, String> configuration) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--module-path",
                serverModules(),
                "--add-modules",
                SERVER,
                "-cp",
                place(found().get("io.zookit.tck")).toString(),
                ServerProcess.class.getName(),
                home.toString()));
        configuration.forEach((key, value) -> command.add(key + "=" + value));
        return new ServerProcess(
                home, new ProcessBuilder(command).redirectErrorStream(true).start());
    }

    /** Installs the plugin under test, and the other plugins that a server requires, in the server's directory. */
    static void install(Path plugin, Path home, Map<String, String> configuration) throws IOException {
        copy(List.of(plugin), home.resolve("plugins").resolve(UNDER_TEST));
        List<ModuleReference> underTest;
        try (Stream<Path> jars = Files.list(plugin)) {
            underTest = jars.flatMap(jar -> modulesIn(jar).stream()).toList();
        }
        // A codec or a wrapper needs the storage that the test selects.
        String storage = configuration.getOrDefault(STORAGE, MEMORY).replaceFirst(".*\\+", "");
        Set<String> kinds = underTest.stream()
                .flatMap(module -> kindsOf(module.descriptor()).stream())
                .collect(Collectors.toSet());
        // A server can select several plugins of these kinds, so the plugin under test does not replace the standard
        // ones.
        kinds.removeAll(Set.of(
                PluginKind.AUTH.word(),
                PluginKind.AUTHORIZATION.word(),
                PluginKind.METRICS.word(),
                PluginKind.MANAGEMENT.word(),
                PluginKind.PROTOCOL.word()));
        if (configuration.containsKey(STORAGE)) {
            kinds.remove(PluginKind.STORAGE.word());
        }
        Set<String> ofServer = withRequired(SERVER).keySet();
        for (ModuleReference module : found().values()) {
            String name = module.descriptor().name();
            Set<String> own = kindsOf(module.descriptor());
            boolean another = !own.isEmpty()
                    && Collections.disjoint(own, kinds)
                    && underTest.stream()
                            .noneMatch(each -> each.descriptor().name().equals(name));
            if (another && (!own.contains(PluginKind.STORAGE.word()) || name.endsWith("." + storage))) {
                Map<String, Path> libraries = withRequired(name);
                libraries.keySet().removeAll(ofServer);
                copy(List.copyOf(libraries.values()), home.resolve("plugins").resolve(name));
            }
        }
    }

    /** The kinds of plugin that a module provides. */
    private static Set<String> kindsOf(ModuleDescriptor module) {
        return module.provides().stream()
                .map(ModuleDescriptor.Provides::service)
                .filter(service -> service.startsWith(CONTRACTS))
                .map(service -> service.substring(CONTRACTS.length(), service.lastIndexOf('.')))
                .collect(Collectors.toSet());
    }

    private static void copy(List<Path> locations, Path target) throws IOException {
        Files.createDirectories(target);
        for (Path location : locations) {
            try (Stream<Path> files = Files.isDirectory(location) ? Files.list(location) : Stream.of(location)) {
                for (Path file : files.toList()) {
                    Files.copy(file, target.resolve(String.valueOf(file.getFileName())));
                }
            }
        }
    }

    private static String serverModules() {
        return withRequired(SERVER).values().stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns a module and its transitive dependencies outside the JDK, by name. */
    private static Map<String, Path> withRequired(String module) {
        Map<String, ModuleReference> modules = found();
        Map<String, Path> needed = new LinkedHashMap<>();
        List<String> open = new ArrayList<>(List.of(module));
        while (!open.isEmpty()) {
            String name = open.remove(open.size() - 1);
            if (!needed.containsKey(name) && ModuleFinder.ofSystem().find(name).isEmpty()) {
                ModuleReference found = modules.get(name);
                needed.put(name, place(found));
                Objects.requireNonNull(found).descriptor().requires().stream()
                        .filter(requires -> !requires.modifiers().contains(Requires.Modifier.STATIC))
                        .map(Requires::name)
                        .forEach(open::add);
            }
        }
        return needed;
    }

    /** Returns the test's modules by name, ignoring entries that are not modules. */
    private static Map<String, ModuleReference> found() {
        Map<String, ModuleReference> found = new HashMap<>();
        for (String property : List.of("java.class.path", "jdk.module.path")) {
            for (String entry : System.getProperty(property, "").split(File.pathSeparator, -1)) {
                modulesIn(Path.of(entry))
                        .forEach(module -> found.putIfAbsent(module.descriptor().name(), module));
            }
        }
        return found;
    }

    private static Set<ModuleReference> modulesIn(Path entry) {
        try {
            return ModuleFinder.of(entry).findAll();
        } catch (FindException noModule) {
            // For example, a jar whose file name does not yield a valid module name.
            return Set.of();
        }
    }

    private static Path place(@Nullable ModuleReference module) {
        return Optional.ofNullable(module)
                .flatMap(ModuleReference::location)
                .map(URI::getPath)
                .map(Path::of)
                .orElseThrow(() -> new IllegalStateException(
                        "the test class path has no complete server: add io.zookit:zookit-junit with scope test"));
    }

    /** Returns whether the server is serving. */
    boolean isReady() {
        return port != NONE;
    }

    int port() {
        if (port == NONE) {
            throw new IllegalStateException("the server has not started: " + output());
        }
        return port;
    }

    /** Returns the output of the process during startup. */
    String output() {
        return String.join(System.lineSeparator(), output);
    }

    /** Waits for the server to exit, and describes its fatal failure. A stop request could overtake that failure. */
    String failure() throws IOException {
        process.onExit()
                .completeOnTimeout(process, Deadline.SECONDS, TimeUnit.SECONDS)
                .join();
        Path file = home.resolve(FAILURE);
        return Files.exists(file)
                ? "The server had stopped:\n" + Files.readString(file)
                : "The server reported no failure.";
    }

    /** Stops the server gracefully. If it does not exit in time, it is killed and the test fails. */
    int stop() throws IOException {
        try (Deadline deadline = Deadline.kills(process)) {
            process.getOutputStream().close();
            int exitCode = process.onExit().join().exitValue();
            if (deadline.isOver()) {
                throw new AssertionError("the server did not exit within " + Deadline.SECONDS
                        + " seconds of the stop request: a plugin's close method must return");
            }
            return exitCode;
        }
    }

    /** Kills the process and waits for it to exit. */
    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }

    /** The entry point of the child process. Runs a server until standard input is closed. */
    public static void main(String[] args) throws Exception {
        Path home = Path.of(args[0]);
        PluginSource plugins = PluginSource.directories(home.resolve("plugins"));
        Config.Builder config = Config.builder()
                .dataDir(home.resolve("data"))
                .set("clientPortAddress", "127.0.0.1")
                .set("plugin.transport", "selector")
                .set("plugin.auth", "world")
                .set("snapCount", 100);
        for (int i = 1; i < args.length; i++) {
            String[] entry = args[i].split("=", 2);
            config.set(entry[0], entry[1]);
        }
        InstalledPlugin underTest = Plugins.list(config.build(), plugins).stream()
                .filter(plugin -> plugin.place().endsWith(UNDER_TEST))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "the plugin could not be loaded; PluginPackagingContract reports the cause"));
        boolean hasStorage = config.build().entry(STORAGE).isPresent();
        if (underTest.kind() != PluginKind.STORAGE && !hasStorage) {
            config.set(STORAGE, MEMORY);
        }
        String chosen = underTest.kind() == PluginKind.AUTH ? "world," + underTest.id() : underTest.id();
        if (underTest.kind() != PluginKind.STORAGE || !hasStorage) {
            config.set("plugin." + underTest.kind().word(), chosen);
        }
        // Use reflection, because this module is built before the server.
        Class<?> type = Class.forName(SERVER + ".ZookitServer");
        AutoCloseable server = (AutoCloseable)
                type.getMethod("start", Config.class, PluginSource.class).invoke(null, config.build(), plugins);
        Thread watcher = new Thread(() -> exitOnFailure(server, home), "failure of the server");
        watcher.start();
        try (server) {
            String address = String.valueOf(type.getMethod("connectString").invoke(server));
            System.out.println(READY + address.substring(address.lastIndexOf(':') + 1));
            while (System.in.read() >= 0) {
                // Keep the server running for the test that started this process.
            }
        }
        watcher.join();
        System.exit(0);
    }

    private static void exitOnFailure(Object server, Path home) {
        try {
            server.getClass().getMethod("awaitStop").invoke(server);
        } catch (ReflectiveOperationException failed) {
            List<String> causes = new ArrayList<>();
            for (Throwable cause = failed.getCause(); cause != null; cause = cause.getCause()) {
                causes.add("  " + cause);
            }
            try {
                Files.write(home.resolve(FAILURE), causes);
            } catch (IOException unwritable) {
                System.out.println("Cannot record the failure " + causes + ": " + unwritable);
            }
            System.exit(1);
        }
    }
}
