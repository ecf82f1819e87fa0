package io.zookit.server.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.zookit.kernel.ClosingStack;
import io.zookit.model.ReloadReport;
import io.zookit.pipeline.operator.ConfigReloader;
import io.zookit.pipeline.operator.HistoryJobs;
import io.zookit.wire.MemberQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The socket through which the owner of a server sends requests to it. */
@DisabledOnOs(OS.WINDOWS)
class LocalSocketTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private final ClosingStack running = new ClosingStack();

    @AfterEach
    void stop() {
        running.close();
    }

    private LocalSocket listen(ConfigReloader reloader) throws IOException {
        LocalSocket socket = new LocalSocket(directory.resolve("s"));
        new LocalRequests(reloader).listen(socket, Thread::new, running);
        return socket;
    }

    @Test
    void aListenerReplacesAStaleFileRespondsAndRemovesItsSocket() throws IOException {
        assertFalse(new LocalSocket(Files.createFile(directory.resolve("s"))).isServed());
        LocalSocket socket = listen((dryRun, sessionId) -> ReloadReport.failed("dry run: " + dryRun));
        assertTrue(socket.isServed());
        assertEquals(ReloadReport.failed("dry run: true"), socket.reload(true, TIMEOUT));
        assertEquals(ReloadReport.failed("dry run: false"), socket.reload(false, TIMEOUT));
        MemberQuery purge = new MemberQuery(MemberQuery.Kind.PURGE, 3);
        assertEquals(
                "it is starting",
                assertThrows(IOException.class, () -> socket.run(purge, output -> {}))
                        .getMessage());
        running.close();
        assertFalse(Files.exists(socket.file()));
    }

    @Test
    void theOutputOfAQueryArrivesInItsParts() throws IOException {
        LocalRequests requests = new LocalRequests((dryRun, sessionId) -> ReloadReport.failed(""));
        LocalSocket socket = new LocalSocket(directory.resolve("s"));
        requests.listen(socket, Thread::new, running);
        List<Integer> lengths = List.of(3, 0, 1 << 20);
        // Only history queries use the storage.
        requests.enable(
                HistoryJobs.OMITTED,
                (query, output) -> lengths.forEach(length -> output.write(new byte[length])),
                null);

        List<Integer> received = new ArrayList<>();
        socket.run(new MemberQuery(MemberQuery.Kind.PURGE, 3), part -> received.add(part.length));
        assertEquals(lengths, received);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSocketIsPrivateAndExemptFromTheCleanupOfTmp() throws IOException {
        LocalSocket socket = listen((dryRun, sessionId) -> ReloadReport.failed(""));
        assertEquals(01600, (int) Files.getAttribute(socket.file(), "unix:mode") & 07777);
    }

    @Test
    void aLongReportIsTruncated() throws IOException {
        ReloadReport large =
                new ReloadReport(List.of(), List.of(), Collections.nCopies(500, "x".repeat(5_000)), List.of("last"));
        ReloadReport received = listen((dryRun, sessionId) -> large).reload(false, TIMEOUT);
        assertEquals("x".repeat(800) + "...", received.applied().get(0));
        assertEquals("(401 more)", received.applied().get(99));
        assertEquals(List.of("last"), received.needRestart());
    }

    @Test
    void theSocketDependsOnTheFileButNotOnHowItsDirectoryIsNamed() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), directory);
        Path socket = PrivateDirectory.socket(directory, directory.resolve("zoo.cfg"));
        assertEquals(socket, PrivateDirectory.socket(directory, link.resolve("./zoo.cfg")));
        assertNotEquals(socket, PrivateDirectory.socket(directory, directory.resolve("other.cfg")));
    }

    @Test
    void aDirectoryThatOthersCanEnterOrALinkIsRefused() throws IOException {
        Path config = directory.resolve("zoo.cfg");
        Path own = PrivateDirectory.socket(directory, config).getParent();
        Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwx--x--x"));
        assertThrows(IOException.class, () -> PrivateDirectory.socket(directory, config));
        Files.delete(own);
        Files.createSymbolicLink(own, directory);
        assertThrows(IOException.class, () -> PrivateDirectory.socket(directory, config));
    }
}
