package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs Maven with an empty local repository. Third-party artifacts come from the repository of the build that runs the tests, or else
 * from Maven Central.
 *
 * @param repository the local repository
 */
record Maven(Path repository) {
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Path SOURCE = Path.of(System.getProperty("zookit.source"));
    private static final String VERSION = System.getProperty("zookit.version");

    /** Where the source tree is, for what a user copies from it. */
    static Path source() {
        return SOURCE;
    }

    /** Returns a built archive: the distribution for an empty suffix, or its companion for {@code -repository}. */
    static Path archive(String suffix) {
        return SOURCE.resolve("assembly/target/zookit-" + VERSION + suffix + ".tar.gz");
    }

    /** Returns a Maven that finds Zookit's artifacts only if the project declares their repository. */
    static Maven empty(Path repository) throws IOException {
        return with(repository, "");
    }

    /** Returns a Maven whose settings replace a project's repository {@code zookit} with the one that was just built. */
    static Maven withOurs(Path repository) throws IOException {
        Path built = SOURCE.resolve("assembly/repository/target/repository");
        return with(repository, profile("zookit", built.normalize(), true));
    }

    private static Maven with(Path repository, String profile) throws IOException {
        Maven maven = new Maven(Files.createDirectories(repository));
        // Without snapshots, so that an older build of Zookit that is installed there is not used.
        String outer = profile("outer", Path.of(System.getProperty("zookit.localRepository")), false);
        Files.writeString(maven.settings(), "<settings><profiles>" + outer + profile + "</profiles></settings>");
        return maven;
    }

    /** What {@code mvn install} does at the end, for a folder that is built; returns the place of the artifact. */
    Path install(Path folder, String group, String artifact, String version, String... types) throws IOException {
        Path place = repository.resolve(group.replace('.', '/') + "/" + artifact + "/" + version);
        Files.createDirectories(place);
        Files.copy(folder.resolve("pom.xml"), place.resolve(artifact + "-" + version + ".pom"));
        for (String type : types) {
            String name = artifact + "-" + version + "." + type;
            Files.copy(folder.resolve("target").resolve(name), place.resolve(name));
        }
        return place;
    }

    /** Runs a build to its end and returns what it printed. */
    String run(int exitCode, Path directory, String... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("zookit.maven"), "bin/mvn").toString(),
                "--batch-mode",
                "--no-transfer-progress",
                "--global-settings=" + settings(),
                "-Dmaven.repo.local=" + repository));
        if (System.getProperty("zookit.mode").equals("offline=true")) {
            command.addAll(List.of("--offline", "-Daether.offline.protocols=file"));
        }
        command.addAll(List.of(arguments));
        try (Running build = Running.start(directory, Map.of(), command)) {
            assertEquals(exitCode, build.exitCode(PATIENCE), build.text());
            return build.text();
        }
    }

    private Path settings() {
        return repository.resolveSibling("settings.xml");
    }

    private static String profile(String id, Path directory, boolean snapshots) {
        String place = "<id>" + id + "</id><url>" + directory.toUri() + "</url><snapshots><enabled>" + snapshots
                + "</enabled></snapshots>";
        return "<profile><id>" + id + "</id><activation><property><name>java.home</name></property></activation>"
                + "<repositories><repository>" + place + "</repository></repositories>"
                + "<pluginRepositories><pluginRepository>" + place + "</pluginRepository></pluginRepositories>"
                + "</profile>";
    }
}
