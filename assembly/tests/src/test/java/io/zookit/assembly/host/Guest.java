package io.zookit.assembly.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Maven;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A Debian machine with systemd, under User-Mode Linux. It has one CPU and only a loopback network. Process starts and system calls are slow.
 *
 * <p>Not thread-safe.
 */
final class Guest implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final long MEMORY_BYTES = 2L << 30;

    /** Runs the kernel in its own process group, and kills that group after a signal, or when the end of the JVM closes the input. */
    private static final String SUPERVISOR = """
            trap : HUP INT TERM
            setsid "$@" &
            kernel=$!
            cat <&0 &
            wait -n
            { kill -KILL -- "-$kernel" $(jobs -pr); wait; } 2> /dev/null
            """;

    private final Path directory;
    private final List<Path> disks = new ArrayList<>();
    private final Path jobs;
    private Running kernel;
    private int jobCount;

    private Guest(Path directory, List<Path> extraDisks) throws Exception {
        this.directory = directory;
        this.jobs = directory.resolve("share/.jobs");
        disks.add(directory.resolve("root.img"));
        disks.addAll(extraDisks);
        onHost("cp", "--sparse=always", baseImage(), disks.get(0).toString());
        this.kernel = startKernel();
    }

    /**
     * Starts a new machine; the first command waits for the boot. Skips the test if this host cannot run one.
     *
     * @param directory receives the root disk and the shared directory
     * @param extraDisks up to 15 existing files, which become {@code /dev/ubdb}, {@code /dev/ubdc} and so on
     */
    static Guest boot(Path directory, Path... extraDisks) throws Exception {
        assumeTrue(
                System.getProperty("user.name").equals("root")
                        && Running.program("linux.uml").isPresent()
                        && Running.program("mmdebstrap").isPresent(),
                "a guest needs root, user-mode-linux and mmdebstrap");
        return new Guest(Files.createDirectories(directory.toAbsolutePath()), List.of(extraDisks));
    }

    /** Returns the guest's {@code /share}. The guest writes through to it, but caches the files that it has open. */
    Path share() {
        return directory.resolve("share");
    }

    /** Runs a script as root with {@code bash -e}, asserts that it succeeds, and returns its output. */
    String run(String script) throws Exception {
        ToolRun result = attempt(script);
        assertEquals(0, result.exitCode(), () -> script + "\n" + result.text());
        return result.text();
    }

    /** Runs a script that may fail. Its background processes keep running. */
    ToolRun attempt(String script) throws Exception {
        submit(script);
        Path status = jobs.resolve(jobCount + ".status");
        Waiting.within(TIMEOUT, () -> !read(status).isEmpty() || !kernel.lives());
        String output = read(jobs.resolve(jobCount + ".out"));
        assertTrue(Files.exists(status), () -> "Unfinished: " + script + "\n" + output + "\n" + kernel.text());
        return new ToolRun(Integer.parseInt(read(status)), output);
    }

    /** Shuts the machine down cleanly, and starts it again. */
    void reboot() throws Exception {
        submit("systemctl start --no-block --job-mode=replace-irreversibly poweroff.target");
        kernel.exitCode(TIMEOUT);
        Distribution.delete(jobs);
        kernel = startKernel();
    }

    /** Cuts the power. The disks keep only what the guest has written to them. */
    @Override
    public void close() {
        kernel.terminate();
        try {
            kernel.exitCode();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void submit(String script) throws IOException {
        jobCount++;
        Files.move(Files.writeString(jobs.resolve("next"), script), jobs.resolve(jobCount + ".sh"));
    }

    private Running startKernel() throws IOException {
        Files.createDirectories(jobs);
        jobCount = 0;
        List<String> command = new ArrayList<>(List.of("bash", "-c", SUPERVISOR, "guest"));
        // Each system call switches between two host processes, which is faster on one CPU.
        command.addAll(
                List.of("taskset", "--cpu-list", currentCpu(), "linux.uml", "mem=" + (MEMORY_BYTES >> 20) + "M"));
        for (int i = 0; i < disks.size(); i++) {
            command.add("ubd" + (char) ('a' + i) + "=" + disks.get(i).toAbsolutePath());
        }
        command.addAll(List.of("root=/dev/ubda", "rw", "hostfs=" + share(), "uml_dir=" + directory));
        command.addAll(List.of("con=null", "ssl=null", "con0=null,fd:1"));
        // The guest's memory is a file in TMPDIR. A container's /dev/shm is too small for it.
        Path shm = Path.of("/dev/shm");
        Path memory = shm.toFile().getUsableSpace() > 2 * MEMORY_BYTES ? shm : directory;
        return Running.start(directory, Map.of("TMPDIR", memory.toString(), "HOME", directory.toString()), command);
    }

    /** Returns the field {@code processor} of proc_pid_stat(5). */
    private static String currentCpu() throws IOException {
        return read(Path.of("/proc/thread-self/stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ", -1)[36];
    }

    private String baseImage() throws InterruptedException {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        Path script = Maven.source().resolve("assembly/tests/src/test/host/build-image.sh");
        String output = onHost(script.toString(), cache + "/zookit-ci/guest");
        return output.substring(output.lastIndexOf('\n') + 1);
    }

    private String onHost(String... command) throws InterruptedException {
        try (Running process = Running.start(directory, System.getenv(), List.of(command))) {
            assertEquals(0, process.exitCode(TIMEOUT), process::text);
            return process.text();
        }
    }

    private static String read(Path file) throws IOException {
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip() : "";
    }
}
