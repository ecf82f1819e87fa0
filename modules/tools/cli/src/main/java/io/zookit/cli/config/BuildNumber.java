package io.zookit.cli.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Determines the number of the Zookit build that a command-line argument refers to. */
final class BuildNumber implements ITypeConverter<Integer> {
    /** The commits of the released builds, in order. */
    private static final List<String> COMMITS = List.of("550ac27", "8e8a143", "9e86e2c", "7470459");

    /** The builds of the releases that have a version of their own. */
    private static final Map<String, Integer> VERSIONS =
            Map.of("1.0.0", 5, "1.1.0", 6, "1.2.0", 7, "1.3.0", 8, "1.4.0", 9);

    /** Returns the version of a build, such as {@code 1.3.0}, or {@code build 4} if it has none. */
    static String nameOf(int build) {
        return VERSIONS.entrySet().stream()
                .filter(version -> version.getValue() == build)
                .map(Map.Entry::getKey)
                .findAny()
                .orElse("build " + build);
    }

    @Override
    public Integer convert(String argument) throws IOException {
        int build = resolve(argument);
        int current = UpgradeSteps.load().currentBuild();
        if (build > current) {
            throw new TypeConversionException("build " + build + " is newer than this build, " + current
                    + ". To downgrade, see docs/reference/upgrade-steps.md of the newer build");
        }
        return build;
    }

    private static int resolve(String argument) throws IOException {
        if (argument.matches("[1-9]\\d{0,3}")) {
            return Integer.parseInt(argument);
        }
        Path lib = Path.of(argument, "lib");
        Optional<Path> server = argument.isEmpty() ? Optional.empty() : jar(lib, "server");
        if (server.isPresent()) {
            return installed(lib, server.get());
        }
        Integer released = VERSIONS.get(argument);
        if (released != null) {
            return released;
        }
        for (int i = 0; i < COMMITS.size(); i++) {
            if (argument.toLowerCase(Locale.ROOT).matches(COMMITS.get(i) + "[0-9a-f]*")) {
                return i + 1;
            }
        }
        throw new TypeConversionException("'" + argument + "' is neither the directory of a Zookit installation nor"
                + " a released version, such as 1.3.0");
    }

    private static int installed(Path lib, Path serverJar) throws IOException {
        try (ZipFile jar = new ZipFile(serverJar.toFile())) {
            ZipEntry revision = jar.getEntry("io/zookit/server/revision.properties");
            if (revision != null) {
                Properties properties = new Properties();
                properties.load(jar.getInputStream(revision));
                return Integer.parseInt(properties.getProperty("build"));
            }
        }
        if (jar(lib, "status").isPresent()) {
            return 3;
        }
        return jar(lib, "client").isPresent() ? 2 : 1;
    }

    private static Optional<Path> jar(Path lib, String module) throws IOException {
        if (!Files.isDirectory(lib)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "zookit-" + module + "*.jar")) {
            Iterator<Path> found = jars.iterator();
            return found.hasNext() ? Optional.of(found.next()) : Optional.empty();
        }
    }
}
