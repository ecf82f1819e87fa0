package io.zookit.assembly.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.fixture.Waiting;
import io.zookit.assembly.fixture.ZooCfg;
import io.zookit.ports.Ports;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class archive only shortens the startup, so damage in it must keep no program from running. */
class DamagedClassArchiveIT {
    private static final String DAMAGED = " is damaged";

    @TempDir
    Path directory = Path.of("");

    @Test
    void theProgramsRunWithoutDamagedArchivesAndAStartRebuildsThem() throws Exception {
        Path kit = Distribution.built().copyTo(directory.resolve("kit")).directory();
        int port = Ports.free();
        ZooCfg.write(directory, port);
        try (Running archive = Running.start(directory, Map.of(), command("zkArchive.sh"))) {
            assertEquals(0, archive.exitCode(Running.PATIENCE.multipliedBy(5)), archive::text);
        }
        for (String prefix : List.of("", "linked-", "client-", "tool-")) {
            damage(kit.resolve(prefix + "classes.jsa"));
        }
        Path busy = kit.resolve("classes.jsa.busy");

        // While this process seems to build the archives, no other does.
        Files.writeString(busy, Long.toString(ProcessHandle.current().pid()));
        try {
            run("zkServer.sh", "start").expect(0, "/linked-classes.jsa" + DAMAGED, "/classes.jsa" + DAMAGED);
            run("zkCli.sh", "-server", "127.0.0.1:" + port, "ls", "/")
                    .expect(0, "client-classes.jsa" + DAMAGED, "[zookeeper]");
            run("zkTool.sh", "status", "--help").expect(0, "tool-classes.jsa" + DAMAGED);
            run("zkServer.sh", "stop").expect(0);

            Files.delete(busy);
            Path index = kit.resolve("index-of-classes.jsa");
            String entries = Files.readString(index);
            run("zkServer.sh", "start").expect(0);
            Waiting.until(() -> Files.exists(busy), () -> "the build has started");
            Waiting.until(() -> !Files.exists(busy), () -> "the build has ended");
            assertFalse(entries.equals(Files.readString(index)));
        } finally {
            run("zkServer.sh", "stop").expect(0);
        }
        String text = run("zkServer.sh", "print-cmd").text()
                + run("zkCli.sh", "--help").text()
                + run("zkTool.sh", "--help").text();
        assertTrue(text.contains("/linked-classes.jsa") && !text.contains(DAMAGED), text);
    }

    /** Overwrites a block near the end, where Java's own verification does not protect a linked cache. */
    private static void damage(Path archive) throws IOException {
        assertTrue(archive.toFile().setWritable(true));
        try (RandomAccessFile file = new RandomAccessFile(archive.toFile(), "rw")) {
            file.seek(file.length() * 97 / 100);
            file.writeBytes("x".repeat(4096));
        }
    }

    private ToolRun run(String script, String... arguments) throws Exception {
        return ToolRun.of(directory, Map.of(), command(script, arguments));
    }

    private List<String> command(String script, String... arguments) {
        Stream<String> start = Stream.of(directory + "/kit/bin/" + script, "--config", directory.toString());
        return Stream.concat(start, Stream.of(arguments)).toList();
    }
}
