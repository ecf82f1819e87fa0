package io.zookit.consensus.zab;

import io.zookit.kernel.DeclaredSettings;
import io.zookit.spi.PluginContext;
import io.zookit.spi.ServerClock;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/** The context of one test server: its settings, the system clock, and a record of its threads. */
final class ServerSurroundings implements PluginContext, Settings {
    private final Path directory;
    private final List<Setting> declared;
    private final Map<String, String> given;
    private final Queue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final Set<String> missing = ConcurrentHashMap.newKeySet();

    ServerSurroundings(Path directory, Map<String, String> given) {
        this(directory, new ZabConsensusProvider().settings(), given);
    }

    ServerSurroundings(Path directory, List<Setting> declared, Map<String, String> given) {
        this.directory = directory;
        this.declared = DeclaredSettings.resolve(declared);
        this.given = Map.copyOf(given);
    }

    /** The next thread of this role cannot be started, as at the system's limit of threads. */
    ServerSurroundings missing(String role) {
        missing.add(role);
        return this;
    }

    List<Thread> started() {
        return List.copyOf(threads);
    }

    @Override
    public Settings settings() {
        return this;
    }

    @Override
    public ServerClock clock() {
        return ServerClock.system();
    }

    @Override
    public RandomGenerator random() {
        return new Random(1);
    }

    @Override
    public ThreadFactory threads(String role) {
        return work -> {
            if (missing.remove(role)) {
                return new UnstartableThread();
            }
            Thread thread = new Thread(work, "zookit-test-" + directory.getFileName() + "-" + role);
            thread.setDaemon(true);
            threads.add(thread);
            return thread;
        };
    }

    @Override
    public Path dataDirectory() {
        return directory;
    }

    @Override
    public Path logDirectory() {
        return directory;
    }

    @Override
    public Optional<String> text(String name) {
        Setting setting = declared.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return Optional.ofNullable(given.getOrDefault(name, setting.defaultValue()));
    }

    @Override
    public long number(String name, long min, long max) {
        long number = Long.parseLong(text(name).orElseThrow());
        if (number < min || number > max) {
            throw invalid(name, "expected a number from " + min + " to " + max);
        }
        return number;
    }

    @Override
    public boolean flag(String name) {
        return Set.of("true", "yes", "on").contains(text(name).orElseThrow());
    }

    @Override
    public SettingException invalid(String name, String expected) {
        return new SettingException(name + ": " + expected);
    }
}
