package io.zookit.assembly.host;

import io.zookit.assembly.fixture.ToolRun;
import io.zookit.assembly.host.WriteLog.Write;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Rebuilds the volumes of a {@link LoggedDisk} in image files, and extracts their files without a mount. */
final class ReplayedDisk {
    private final Path directory;

    /** Starts with blank images. */
    ReplayedDisk(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        run("rm -f durable-?; truncate --size=" + LoggedDisk.VOLUME_BYTES + " durable-0 durable-1");
    }

    void apply(List<Write> durable) throws IOException {
        write("durable-", durable);
    }

    /** Puts the files that a reboot would find into a directory, if these further writes survive. Hard links become copies. */
    void extract(List<Write> survivors, Path home) throws Exception {
        run("for n in 0 1; do cp --sparse=always durable-$n cut-$n; done");
        write("cut-", survivors);
        run("""
                for n in 0 1; do
                  e2fsck -y -E journal_only cut-$n
                  mkdir '%1$s'/volume-$n
                  debugfs -R 'rdump / "%1$s/volume-'$n'"' cut-$n
                done
                """.formatted(home));
    }

    private void write(String prefix, List<Write> writes) throws IOException {
        try (FileChannel first = FileChannel.open(directory.resolve(prefix + 0), StandardOpenOption.WRITE);
                FileChannel second = FileChannel.open(directory.resolve(prefix + 1), StandardOpenOption.WRITE)) {
            for (Write write : writes) {
                FileChannel image = write.offset() < LoggedDisk.VOLUME_BYTES ? first : second;
                image.write(write.data().duplicate(), write.offset() % LoggedDisk.VOLUME_BYTES);
            }
        }
    }

    private void run(String script) throws Exception {
        ToolRun.of(directory, Map.of(), List.of("bash", "-ec", script)).expect(0);
    }
}
