package io.zookit.server;

import io.zookit.kernel.PluginSource;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** An ensemble in this process, with short ticks. A place is a zero-based index: server N + 1 has place N. */
final class TestEnsemble implements AutoCloseable {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final Path directory;
    private final PluginSource plugins;
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<@Nullable TestServer> servers = new ArrayList<>();

    private TestEnsemble(Path directory, PluginSource plugins) {
        this.plugins = plugins;
        this.directory = directory;
    }

    /** Starts servers and waits until all of them serve. */
    static TestEnsemble start(Path directory, int members, String... keysAndValues) {
        return start(directory, members, PluginSource.instances(), keysAndValues);
    }

    /** Starts servers that have further plugins besides those on the class path. */
    static TestEnsemble start(Path directory, int members, PluginSource plugins, String... keysAndValues) {
        TestEnsemble ensemble = new TestEnsemble(directory, plugins);
        ensemble.settings.put("tickTime", "100");
        ensemble.settings.put("maxSessionTimeout", "20000");
        ensemble.settings.put("initLimit", "50");
        ensemble.settings.put("syncLimit", "20");
        for (int i = 0; i < keysAndValues.length; i += 2) {
            ensemble.settings.put(keysAndValues[i], keysAndValues[i + 1]);
        }

        for (int place = 0; place < members; place++) {
            ensemble.settings.put("server." + (place + 1), "127.0.0.1:" + Ports.free() + ":" + Ports.free());
            ensemble.servers.add(null);
        }
        for (int place = 0; place < members; place++) {
            ensemble.start(place);
        }
        ensemble.awaitServing();
        return ensemble;
    }

    /** Starts a server that does not run. */
    void start(int place) {
        Path data = dataDir(place);
        try {
            Files.createDirectories(data);
            Files.writeString(data.resolve("myid"), Integer.toString(place + 1));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        List<String> lines = new ArrayList<>();
        settings.forEach((key, value) -> lines.addAll(List.of(key, value)));
        servers.set(place, TestServer.start(data, plugins, lines.toArray(new String[0])));
    }

    /** Changes a setting for the servers that are started from now on. */
    void set(String key, String value) {
        settings.put(key, value);
    }

    /** Waits until one of the running servers leads, and all of them serve. Followers keep their role briefly after their leader stops. */
    void awaitServing() {
        await(
                "no leader was elected",
                () -> IntStream.range(0, servers.size())
                        .anyMatch(place -> servers.get(place) != null
                                && sendCommand(place, "srvr").contains("Mode: leader")));
        for (int place = 0; place < servers.size(); place++) {
            if (servers.get(place) != null) {
                awaitAnswer(place, "srvr", "Mode: ");
            }
        }
    }

    private Path dataDir(int place) {
        return directory.resolve("server-" + (place + 1));
    }

    private static void await(String failure, BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError(failure);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    void stop(int place) {
        TestServer server = servers.set(place, null);
        if (server != null) {
            server.close();
        }
    }

    InetSocketAddress address(int place) {
        TestServer server = servers.get(place);
        if (server == null) {
            throw new IllegalStateException("server " + (place + 1) + " does not run");
        }
        return server.address();
    }

    /** Returns a server's response to a four-letter command. */
    String sendCommand(int place, String word) {
        try (RawClient client = RawClient.connect(address(place))) {
            client.sendBytes(RawClient.word(word));
            return client.readText();
        }
    }

    /** Waits until a server's response contains a text. */
    void awaitAnswer(int place, String word, String text) {
        long end = System.nanoTime() + PATIENCE_NANOS;
        String answer = sendCommand(place, word);
        while (!answer.contains(text)) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("server " + (place + 1) + " still answers " + word + " with " + answer);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
            answer = sendCommand(place, word);
        }
    }

    /** Returns the index of the leader. */
    int leader() {
        for (int place = 0; place < servers.size(); place++) {
            if (servers.get(place) != null && sendCommand(place, "srvr").contains("Mode: leader")) {
                return place;
            }
        }
        throw new AssertionError("no member leads");
    }

    /** Returns the index of a running server that is not the leader. */
    int follower() {
        int leader = leader();
        for (int place = 0; place < servers.size(); place++) {
            if (place != leader && servers.get(place) != null) {
                return place;
            }
        }
        throw new AssertionError("no member follows");
    }

    /** The other follower of three servers. */
    int otherFollower() {
        return 3 - leader() - follower();
    }

    @Override
    public void close() {
        for (int place = 0; place < servers.size(); place++) {
            stop(place);
        }
    }
}
