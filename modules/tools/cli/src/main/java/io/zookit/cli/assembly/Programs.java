package io.zookit.cli.assembly;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs external programs. They inherit the standard error.
 *
 * @param environment the variables of this process
 */
record Programs(Map<String, String> environment) {
    /** Searches the {@code PATH}. */
    Optional<Path> find(String name) {
        return Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .flatMap(directory -> in(Path.of(directory), name).stream())
                .findFirst();
    }

    static Optional<Path> in(Path directory, String name) {
        return Stream.of(name, name + ".exe")
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .filter(Files::isExecutable)
                .findFirst();
    }

    /** Runs a program that must succeed, and returns its output. */
    String run(Path directory, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        // Otherwise the tar of macOS adds files with extended attributes, whose names also end with .jar.
        builder.environment().put("COPYFILE_DISABLE", "1");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(command.get(0) + " has failed with exit code " + process.exitValue() + ". " + output);
        }
        return output;
    }
}
