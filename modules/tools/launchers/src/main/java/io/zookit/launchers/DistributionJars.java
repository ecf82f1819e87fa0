package io.zookit.launchers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells the distribution's jars from those that a user has added to {@code lib/}, by the rules of {@code find_libraries} in zkEnv.sh. */
final class DistributionJars {
    private static final Pattern LIBRARY =
            Pattern.compile("(disruptor|jackson-core(?=-3)|jline-(?:native|reader|terminal|terminal-jni)"
                    + "|logback-(?:classic|core)|picocli|slf4j-api)-([0-9].*)\\.jar");

    private DistributionJars() {}

    /** Returns whether a file is a module of Zookit, or any version of a bundled library. */
    static boolean isBundled(String fileName) {
        return (fileName.startsWith("zookit-") && fileName.endsWith(".jar"))
                || LIBRARY.matcher(fileName).matches();
    }

    /** Returns the bundled jars of a directory, with only the newest version of each library. */
    static Path[] in(Path lib) {
        List<Path> jars = new ArrayList<>();
        Map<String, Version> newest = new TreeMap<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(lib)) {
            for (Path file : files) {
                String name = String.valueOf(file.getFileName());
                Matcher library = LIBRARY.matcher(name);
                if (library.matches()) {
                    newest.merge(
                            library.group(1),
                            Version.parse(library.group(2)),
                            BinaryOperator.maxBy(Version::compareTo));
                } else if (isBundled(name)) {
                    jars.add(file);
                }
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        newest.forEach((library, version) -> jars.add(lib.resolve(library + "-" + version + ".jar")));
        return jars.toArray(Path[]::new);
    }
}
