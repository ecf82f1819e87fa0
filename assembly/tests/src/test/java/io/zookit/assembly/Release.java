package io.zookit.assembly;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The earlier releases, oldest first. */
enum Release {
    BUILD_1("550ac27"),
    BUILD_2("8e8a143"),
    BUILD_3("9e86e2c"),
    BUILD_4("7470459");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    /** Returns the newest release. */
    static Release previous() {
        return values()[values().length - 1];
    }

    String commit() {
        return commit;
    }

    /**
     * Returns the release's distribution, which callers must not change. The first call builds it from the git history
     * into {@code target/releases}, while callers in other JVMs wait. Skips the test if the checkout lacks the commit.
     */
    synchronized Distribution distribution() throws IOException, InterruptedException {
        Path releases = Files.createDirectories(Path.of("target/releases").toAbsolutePath());
        Path directory = releases.resolve(commit);
        try (FileChannel lockFile = FileChannel.open(releases.resolve(commit + ".lock"), CREATE, WRITE)) {
            lockFile.lock();
            if (!Files.isDirectory(directory)) {
                assumeTrue(isInHistory(), "the checkout lacks the git history of release " + commit);
                build(directory);
            }
        }
        return new Distribution(directory);
    }

    private boolean isInHistory() throws InterruptedException {
        if (Running.program("git").isEmpty() || Files.notExists(Maven.source().resolve(".git"))) {
            return false;
        }
        try (Running git = start(Maven.source(), "git", "rev-parse", "--verify", "--quiet", commit + "^{commit}")) {
            // Any other exit code means that git cannot read the repository, which must not skip the tests.
            assertTrue(git.exitCode() == 0 || git.exitCode() == 1, git::text);
            return git.exitCode() == 0;
        }
    }

    /** Creates the directory only after the build has succeeded. */
    private void build(Path directory) throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(directory.getParent(), "build-");
        try {
            String archive = work.resolve("source.tar").toString();
            run(Maven.source(), "git", "archive", "--prefix=source/", "--output=" + archive, commit);
            run(work, "tar", "-xf", archive);
            Path source = work.resolve("source");
            // One thread leaves a core to the test that runs at the same time. Early releases ignore -Dserver.
            Maven.empty(work.resolve("repository"))
                    .run(
                            0,
                            source,
                            "package",
                            "--quiet",
                            "-T1",
                            "-pl",
                            "assembly",
                            "-am",
                            "-Dserver",
                            "-DskipTests",
                            "-Denforcer.skip",
                            "-Dassembly.skipAssembly");
            Distribution built = new Distribution(source.resolve("assembly/target/zookit"));
            Files.move(built.copyTo(work.resolve("zookit")).directory(), directory);
        } finally {
            Distribution.delete(work);
        }
    }

    private static void run(Path directory, String... command) throws InterruptedException {
        try (Running process = start(directory, command)) {
            assertEquals(0, process.exitCode(), process::text);
        }
    }

    /** Passes the user's environment, because git needs it to find settings such as {@code safe.directory}. */
    private static Running start(Path directory, String... command) {
        return Running.start(directory, System.getenv(), List.of(command));
    }
}
