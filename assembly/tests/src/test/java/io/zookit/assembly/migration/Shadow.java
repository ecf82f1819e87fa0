package io.zookit.assembly.migration;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.FourLetterWords;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A shadow, controlled through {@code zkShadow.sh}. */
final class Shadow implements AutoCloseable {
    private static final Map<String, String> SMALL_JVM =
            Map.of("ZK_SERVER_HEAP", "256", "SHADOW_JVMFLAGS", "-XX:+UseSerialGC -XX:TieredStopAtLevel=1");

    private final Path parent;
    private final Map<String, String> environment = new HashMap<>(SMALL_JVM);
    private final int port = Ports.free();
    private final int adminPort = Ports.free();

    /** @param parent the working directory of the script */
    Shadow(Path parent) {
        this.parent = parent;
    }

    /** Passes system properties of the members in the environment. */
    Shadow withJvmFlags(String flags) {
        environment.put("JVMFLAGS", flags);
        return this;
    }

    /** Starts the shadow, and waits until it is synchronized. */
    ToolRun start(Object source, String... settings) throws Exception {
        List<String> arguments =
                new ArrayList<>(List.of("start", source.toString(), "--port=" + port, "--admin-port=" + adminPort));
        Stream.of(settings).forEach(setting -> arguments.add("--set=" + setting));
        return run(arguments.toArray(String[]::new)).expect(0, "is synchronized");
    }

    ToolRun run(String... arguments) throws Exception {
        String script =
                Distribution.built().directory().resolve("bin/zkShadow.sh").toString();
        return ToolRun.of(
                parent,
                environment,
                Stream.concat(Stream.of(script), Stream.of(arguments)).toList());
    }

    Path directory() {
        return parent.resolve("shadow");
    }

    String connectString() {
        return "127.0.0.1:" + port;
    }

    int adminPort() {
        return adminPort;
    }

    private Path pidFile() {
        return directory().resolve("data/zookeeper_server.pid");
    }

    void signal(String name) throws Exception {
        ToolRun.of(parent, Map.of(), List.of("kill", "-" + name, Files.readString(pidFile())))
                .expect(0);
    }

    /** Waits until the shadow has applied and recorded everything that a member has now. */
    void awaitSame(Member member) throws Exception {
        long zxid = zxid(member.word("srvr"));
        Waiting.until(() -> zxid(FourLetterWords.send(port, "srvr")) >= zxid, this::log);
        Path record = directory().resolve("data/shadow-record");
        for (int update = 0; update < 2; update++) {
            String before = Files.readString(record);
            Waiting.until(() -> !Files.readString(record).equals(before), this::log);
        }
    }

    /** Returns the zxid in a response to {@code srvr}, or -1. */
    static long zxid(String srvr) {
        return srvr.lines()
                .filter(line -> line.startsWith("Zxid: "))
                .mapToLong(line -> Long.decode(line.substring(6)))
                .findFirst()
                .orElse(-1);
    }

    String log() {
        try {
            return Files.readString(Distribution.list(directory().resolve("logs")).stream()
                    .filter(file -> file.toString().endsWith(".log"))
                    .findFirst()
                    .orElseThrow());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() throws IOException {
        if (Files.exists(pidFile())) {
            ProcessHandle.of(Long.parseLong(Files.readString(pidFile()))).ifPresent(ProcessHandle::destroyForcibly);
            try {
                run("stop").expect(0);
            } catch (Exception failure) {
                throw new IOException(failure);
            }
        }
    }
}
