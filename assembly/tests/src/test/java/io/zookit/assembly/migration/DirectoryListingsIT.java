package io.zookit.assembly.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.zookit.assembly.fixture.Client;
import io.zookit.assembly.fixture.Distribution;
import io.zookit.assembly.fixture.Member;
import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ZooCfg;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the listings of a storage's folder, which may have tens of thousands of files. The limits include those of the plugin. */
@EnabledOnOs(OS.LINUX)
class DirectoryListingsIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"files, version-2, 6", "mapdb, version-2, 8"})
    void theStartupAndTheToolsListTheFolderOnlyAFewTimes(String storage, String folder, int ofStartup)
            throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/strace")), "needs strace");
        try (Member server =
                Member.standalone(Distribution.built(), directory, "plugin.storage=" + storage, "preAllocSize=64")) {
            Client.connect(server).close();
            ZooCfg.write(directory, server.clientPort(), "preAllocSize=64");
        }
        // As at the first startup on ZooKeeper's data.
        Files.delete(directory.resolve("data/storage-owner"));

        try (Running server = traced("zkServer.sh", "start-foreground")) {
            try {
                server.awaitLine(Member.READY);
            } finally {
                ProcessHandle.of(server.pid())
                        .ifPresent(tracer -> tracer.children().forEach(ProcessHandle::destroyForcibly));
            }
            server.exitCode();
        }
        assertListings("the startup", folder, ofStartup);

        // Without the lock, a plugin repeats each listing, because a server may be writing.
        for (Map.Entry<String, Integer> limit : Map.of("verify", 21, "summary", 4, "purge", 8, "check-config", 25)
                .entrySet()) {
            try (Running tool = traced("zkTool.sh", limit.getKey())) {
                assertEquals(0, tool.exitCode(), tool::text);
            }
            assertListings(limit.getKey(), folder, limit.getValue());
        }
    }

    private Running traced(String script, String argument) {
        List<String> command = new ArrayList<>(
                List.of("strace", "-fy", "--seccomp-bpf", "--trace=getdents64", "--status=successful", "-o", "trace"));
        command.add(
                Distribution.built().directory().resolve("bin").resolve(script).toString());
        command.addAll(List.of(argument, directory.resolve("zoo.cfg").toString()));
        return Running.start(
                directory, Map.of("ZOO_LOG_DIR", directory.resolve("logs").toString()), command);
    }

    /** Counts only the main thread, which lists first, because the work of the others depends on timing. */
    private void assertListings(String program, String folder, int limit) throws Exception {
        List<String> threads = Files.readAllLines(directory.resolve("trace")).stream()
                .filter(line -> line.contains("/" + folder + ">") && line.endsWith("= 0"))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
        long listings = threads.stream().filter(threads.get(0)::equals).count();
        assertTrue(listings <= limit, program + " lists " + folder + " " + listings + " times");
    }
}
