package io.zookit.assembly.limits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.zookit.assembly.fixture.Running;
import io.zookit.assembly.fixture.ToolRun;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Memory file systems in a private mount namespace, which lasts until this object is closed. */
final class SmallVolumes implements AutoCloseable {
    private static final int MEGABYTES = 64;
    private static final List<String> UNSHARE = List.of("unshare", "--map-root-user", "--mount", "sh", "-c");
    private static final String MOUNT =
            "for path; do mount -t tmpfs -o size=" + MEGABYTES + "m none \"$path\" || exit; done; ";

    private final Running holder;

    SmallVolumes(Path directory, List<Path> mountPoints) throws Exception {
        for (Path path : mountPoints) {
            Files.createDirectories(path);
        }
        holder = Running.start(directory, Map.of(), command("echo mounted; exec cat", mountPoints));
        holder.awaitLine("mounted");
    }

    static boolean areSupported(Path directory) throws Exception {
        return Running.program("unshare").isPresent()
                && Running.program("nsenter").isPresent()
                && ToolRun.of(directory, Map.of(), command("true", List.of(directory)))
                                .exitCode()
                        == 0;
    }

    private static List<String> command(String script, List<Path> mountPoints) {
        List<String> command = new ArrayList<>(UNSHARE);
        command.addAll(List.of(MOUNT + script, "sh"));
        mountPoints.forEach(path -> command.add(path.toString()));
        return command;
    }

    /** Returns a command that runs its arguments in the namespace. */
    List<String> launcher() {
        return List.of("nsenter", "--target=" + holder.pid(), "--user", "--mount", "--wd", "--preserve-credentials");
    }

    /** Returns the name under which this process reaches a path of the namespace. */
    Path resolve(Path path) {
        return Path.of("/proc/" + holder.pid() + "/root" + path);
    }

    void fill(Path mountPoint) throws IOException {
        assertEquals(MEGABYTES << 20, resolve(mountPoint).toFile().getTotalSpace(), "the size of " + mountPoint);
        try (OutputStream out = Files.newOutputStream(filler(mountPoint))) {
            byte[] block = new byte[1 << 20];
            assertThrows(IOException.class, () -> {
                for (int i = 0; i <= MEGABYTES; i++) {
                    out.write(block);
                }
            });
        }
    }

    void free(Path mountPoint) throws IOException {
        Files.delete(filler(mountPoint));
    }

    private Path filler(Path mountPoint) {
        return resolve(mountPoint).resolve("filler");
    }

    @Override
    public void close() {
        holder.close();
    }
}
