package io.zookit.architecture;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists the files that git tracks. Rules about anything but compiled code use it, so that they ignore the files that a
 * user or an editor leaves in the checkout. Without git, those rules are skipped.
 */
final class TrackedFiles {
    private static final String UNAVAILABLE = "git cannot list the tracked files: ";

    private TrackedFiles() {}

    /** Returns the existing tracked files below a folder whose names end with the suffix. */
    static List<Path> below(Path folder, String suffix) {
        Path root = SourceTree.root();
        return Stream.of(list(root).split("\0"))
                .filter(name -> name.endsWith(suffix))
                .map(root::resolve)
                .filter(file -> file.startsWith(folder))
                .filter(Files::isRegularFile)
                .toList();
    }

    private static String list(Path folder) {
        try {
            Process git = new ProcessBuilder("git", "ls-files", "-z", "--error-unmatch", ".")
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(git.getInputStream().readAllBytes(), UTF_8);
            assumeTrue(git.onExit().join().exitValue() == 0, () -> UNAVAILABLE + output);
            return output;
        } catch (IOException notInstalled) {
            return abort(UNAVAILABLE + notInstalled.getMessage());
        }
    }
}
