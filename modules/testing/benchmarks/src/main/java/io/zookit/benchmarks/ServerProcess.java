package io.zookit.benchmarks;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server running in a separate process. */
final class ServerProcess implements LoadTarget {
    private static final Duration LONGEST_START = Duration.ofMinutes(20);
    private static final long FIRST_TIMEOUT_MILLIS = 2_000;
    private static final long PAUSE_MILLIS = 5;
    private static final long LONGEST_END_SECONDS = 20;
    private static final int OUTPUT_LINES = 60;
    private static final Duration IDLE_WINDOW = Duration.ofMillis(500);
    private static final int IDLE_WINDOWS_MAX = 1_200;

    /** A server is idle when it uses less than this fraction of a core. */
    private static final double IDLE_SHARE = 0.1;

    private final String name;
    private final Process process;
    private final ServerResources resources;
    private volatile boolean stopped;

    private ServerProcess(String name, Process process, ServerResources resources) {
        this.name = name;
        this.process = process;
        this.resources = resources;
    }

    /**
     * Starts a server at a site and waits until it accepts a session.
     *
     * @throws IOException if startup fails; the message includes the server's output
     */
    static ServerProcess start(ServerCommand command, ServerResources resources)
            throws IOException, InterruptedException {
        ServerProcess server = launch(command, resources);
        try {
            server.awaitSession();
            return server;
        } catch (IOException | InterruptedException failure) {
            server.close();
            throw failure;
        }
    }

    /** Starts a server and does not wait for it. */
    static ServerProcess launch(ServerCommand command, ServerResources resources) throws IOException {
        resources.set(command.settings());
        return new ServerProcess(command.name(), command.at(resources).start(), resources);
    }

    @Override
    public String name() {
        return name;
    }

    /** Returns the client address. */
    InetSocketAddress address() {
        return resources.address();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(resources.address());
    }

    @Override
    public List<Long> processes() {
        return List.of(process.pid());
    }

    /** Its process id. */
    long id() {
        return process.pid();
    }

    @Override
    public LoadResult under(Load load) throws IOException {
        try {
            return load.run();
        } catch (IOException failure) {
            throw new IOException("%s failed: %s. %s".formatted(name, failure.getMessage(), state()), failure);
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Returns whether the process has ended although it was neither killed nor closed. Thread-safe. */
    boolean hasCrashed() {
        return !process.isAlive() && !stopped;
    }

    /** Returns the {@code -X} options of the process, including those that its start script added. */
    String jvmOptions() {
        return Stream.of(process.info().commandLine().orElse("").split(" (?=-\\D)", -1))
                .filter(word -> word.startsWith("-X"))
                .collect(Collectors.joining(" "));
    }

    /** Waits until background work, such as a snapshot, has ended and cannot affect the next measurement. */
    void awaitIdle() throws IOException, InterruptedException {
        for (int window = 0; window < IDLE_WINDOWS_MAX; window++) {
            long before = ProcessCpu.nanos(id());
            Thread.sleep(IDLE_WINDOW.toMillis());
            if (ProcessCpu.nanos(id()) - before < IDLE_SHARE * IDLE_WINDOW.toNanos()) {
                return;
            }
        }
        throw new IOException(name + " does not become idle");
    }

    /** Describes whether the process is running, and its latest output. */
    String state() {
        String state = process.isAlive() ? "still runs" : "has ended with exit code " + process.exitValue();
        try {
            return "It %s; it wrote:%n%s".formatted(state, lastOutput());
        } catch (IOException unreadable) {
            return "It %s; what it wrote cannot be read: %s".formatted(state, unreadable);
        }
    }

    private String lastOutput() throws IOException {
        List<String> lines = Files.readAllLines(resources.output());
        return String.join("\n", lines.subList(Math.max(0, lines.size() - OUTPUT_LINES), lines.size()));
    }

    /** Kills the process to simulate a crash. */
    void kill() throws InterruptedException {
        stopped = true;
        process.destroyForcibly();
        process.waitFor(LONGEST_END_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        stopped = true;
        process.destroy();
        try {
            if (!process.waitFor(LONGEST_END_SECONDS, TimeUnit.SECONDS)) {
                kill();
            }
        } catch (InterruptedException interrupted) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until the server accepts a session. */
    void awaitSession() throws IOException, InterruptedException {
        long began = System.nanoTime();
        long millis = 0;
        while (true) {
            // Apache ZooKeeper may neither serve nor close a connection that arrives early in its startup.
            int timeoutMillis = (int) Math.max(FIRST_TIMEOUT_MILLIS, millis);
            try (ClientSocket socket = ClientSocket.connect(resources.address(), SessionKey.none(), timeoutMillis)) {
                socket.exists("/");
                socket.endSession(socket.lastXid());
                return;
            } catch (IOException notYet) {
                // A refused session costs the server CPU time, so a long startup is polled less often.
                millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
                boolean ended = process.waitFor(Math.max(PAUSE_MILLIS, millis / 200), TimeUnit.MILLISECONDS);
                if (ended || millis > LONGEST_START.toMillis()) {
                    throw new IOException("%s did not start; it wrote:%n%s".formatted(name, lastOutput()), notYet);
                }
            }
        }
    }
}
