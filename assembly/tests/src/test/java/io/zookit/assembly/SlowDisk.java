package io.zookit.assembly;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Controls how long the file syncs of each member take. A preloaded library ({@code slow-disk.c}) replaces {@code fsync} and
 * {@code fdatasync} with a delay, so it works for any server. It omits the real sync, which makes a run independent of the machine's disk. A killed
 * process loses nothing by that, because its writes are in the page cache.
 */
final class SlowDisk {
    static final String MISSING =
            "DISK FAULTS ARE NOT TESTED: they need Linux and a C compiler named cc (Debian: gcc and libc6-dev)";

    static final int NORMAL_MILLIS = 2;
    static final int STALLED_MILLIS = Integer.MAX_VALUE;

    private final Path directory;

    private SlowDisk(Path directory) {
        this.directory = directory;
    }

    /** Returns whether this is Linux with a C compiler and the headers of the C library. */
    static boolean isAvailable() throws Exception {
        List<String> probe = List.of("sh", "-c", "echo '#include <stdio.h>' | cc -E - > /dev/null");
        return System.getProperty("os.name").equals("Linux")
                && ToolRun.of(Path.of("."), Map.of(), probe).exitCode() == 0;
    }

    /** Compiles the library in a directory, and preloads it into every process that the members start afterwards. */
    static SlowDisk install(Path directory, List<Member> members) throws Exception {
        Path library = compile(directory, "slow-disk");
        SlowDisk disk = new SlowDisk(directory);
        for (Member member : members) {
            disk.setSyncMillis(member, NORMAL_MILLIS);
            member.environment(Map.of(
                    "LD_PRELOAD",
                    library.toString(),
                    "SYNC_MILLIS_FILE",
                    disk.file(member).toString()));
        }
        return disk;
    }

    /** Sets the duration of a member's syncs, including those in progress. */
    void setSyncMillis(Member member, int millis) throws IOException {
        setDelay(file(member), millis);
    }

    /** Replaces the file that holds a delay. A sync fails if it finds the file empty, so it is never written in place. */
    static void setDelay(Path file, int millis) throws IOException {
        Path next = Files.writeString(file.resolveSibling("sync-millis.new"), Integer.toString(millis));
        Files.move(next, file, ATOMIC_MOVE);
    }

    private Path file(Member member) {
        return directory.resolve("sync-millis-" + member.id());
    }

    /** Compiles a C file of the test resources to a shared library in a directory. */
    static Path compile(Path directory, String name) throws Exception {
        try (InputStream source = SlowDisk.class.getResourceAsStream(name + ".c")) {
            Files.copy(source, directory.resolve(name + ".c"));
        }
        Path library = directory.resolve(name + ".so");
        ToolRun.of(directory, Map.of(), List.of("cc", "-shared", "-fPIC", "-o", library.toString(), name + ".c"))
                .expect(0);
        return library;
    }
}
