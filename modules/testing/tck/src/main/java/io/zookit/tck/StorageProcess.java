package io.zookit.tck;

import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a storage in a separate Java process, with the test's class path. */
final class StorageProcess {
    /** The line that the process prints once the storage is open. */
    static final String OPEN = "the storage is open";

    /** The system property that makes the process print {@link #CALL} before each call that writes. */
    static final String REPORT_CALLS = "zookit.tck.reportCalls";

    static final String CALL = "the next storage call begins";

    private static final int PROVIDER = 0;
    private static final int DATA = 1;
    private static final int LOG = 2;
    private static final int SEED = 3;
    private static final int STEPS = 4;
    private static final int SETTINGS = 5;

    private StorageProcess() {}

    /**
     * Returns the command for a process that opens the storage, runs a workload, and keeps the storage open until its
     * standard input is closed.
     *
     * @param options the JVM options
     * @param steps the number of workload steps, which may be 0
     */
    static List<String> command(
            List<String> options,
            StorageProvider provider,
            Map<String, String> settings,
            Path data,
            Path log,
            long seed,
            int steps) {
        String classPath = Stream.of("java.class.path", "jdk.module.path")
                .map(System::getProperty)
                .filter(path -> path != null && !path.isEmpty())
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx256m"));
        command.addAll(options);
        command.addAll(List.of(
                "-cp",
                classPath,
                StorageProcess.class.getName(),
                provider.getClass().getName(),
                data.toString(),
                log.toString(),
                Long.toString(seed),
                Integer.toString(steps)));
        settings.forEach((name, value) -> command.add(name + "=" + value));
        return command;
    }

    /** The entry point of the child process. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        StorageProvider provider = Class.forName(args[PROVIDER])
                .asSubclass(StorageProvider.class)
                .getDeclaredConstructor()
                .newInstance();
        Map<String, String> settings = Arrays.stream(args)
                .skip(SETTINGS)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(setting -> setting[0], setting -> setting[1]));
        try (Storage storage = PluginUnderTest.create(provider, settings, Path.of(args[DATA]), Path.of(args[LOG]))) {
            storage.open();
            CallCount count = !Boolean.getBoolean(REPORT_CALLS)
                    ? new CallCount()
                    : new CallCount() {
                        @Override
                        void before() {
                            super.before();
                            System.out.println(CALL);
                        }
                    };
            count.promised();
            new CrashWorkload(Long.parseLong(args[SEED]), false)
                    .run(new CountedStorage(storage, count), Integer.parseInt(args[STEPS]));
            System.out.println(OPEN);
            while (System.in.read() >= 0) {
                // Keep the storage open for the parent process.
            }
        }
    }
}
