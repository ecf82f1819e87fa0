package io.zookit.cli.assembly;

import io.zookit.cli.common.PluginFiles;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

/** The temporary files of one run. The result appears only when it is complete. Thread-safe. */
final class Staging implements AutoCloseable {
    private final Path target;
    private final Path unfinished;
    private final Path temporary;
    private final PrintWriter out;
    private boolean closed;

    Staging(Path target, PrintWriter out) throws IOException {
        this.target = target.toAbsolutePath();
        this.out = out;
        unfinished = Path.of(this.target + ".unfinished");
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new InvalidAssemblyException(target + " already exists: remove it, or specify another target");
        }
        if (Files.exists(unfinished)) {
            throw new InvalidAssemblyException(unfinished + " is left over from an earlier run: remove it");
        }
        temporary = Files.createTempDirectory("zookit-assemble").toRealPath();
    }

    /** Returns the directory for files that are no part of the result. Plugins are loaded there, because Windows cannot move loaded jars. */
    Path temporary() {
        return temporary;
    }

    /** Creates the empty directory of the result. */
    Path create() throws IOException {
        return Files.createDirectories(unfinished.resolve(target.getFileName()));
    }

    /** Moves the result and its archives into place. No archive of an earlier distribution remains. */
    synchronized void publish() throws IOException {
        for (String suffix : List.of(".tar.gz", ".zip")) {
            Files.deleteIfExists(Path.of(target + suffix));
        }
        for (Path result : Directories.list(unfinished)) {
            Files.move(result, target.resolveSibling(result.getFileName()));
        }
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            Directories.delete(unfinished);
            PluginFiles.deleteLoaded(temporary, out);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
