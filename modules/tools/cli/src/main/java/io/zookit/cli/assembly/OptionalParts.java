package io.zookit.cli.assembly;

import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The files that each optional part of a distribution consists of, as listed in {@code optional-parts.txt}. For example:
 *
 * <pre>
 * -history  lib/zookit-history-*.jar
 * </pre>
 *
 * <p>A row starts with the name of a part, including the hyphen, as a plugin list writes it to omit the part. One or more glob
 * patterns follow, separated by whitespace and relative to the distribution's directory. A part may have several rows. Lines that
 * do not start with a hyphen are ignored.
 */
final class OptionalParts {
    static final String FILE = "optional-parts.txt";

    private final Path home;
    private final List<Row> rows = new ArrayList<>();

    /** One row of the table. If no file matches the row's first pattern, the distribution lacks the part. */
    private record Row(String part, List<String> patterns) {}

    /** Reads the table of a distribution. */
    OptionalParts(Path home) throws IOException {
        this.home = home;
        for (String line : Files.readAllLines(home.resolve(FILE))) {
            if (line.startsWith("-")) {
                List<String> words = List.of(line.strip().split("\\s+", -1));
                rows.add(new Row(words.get(0), words.subList(1, words.size())));
            }
        }
    }

    Set<String> names() {
        return rows.stream().map(Row::part).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private List<String> patterns(Collection<String> parts) {
        return rows.stream()
                .filter(row -> parts.contains(row.part()))
                .flatMap(row -> row.patterns().stream())
                .toList();
    }

    /**
     * Checks that a file matches the first pattern of each row, unless the plugin list omits that pattern. A missing file in
     * {@code lib/} is an error. Any other missing file causes only a warning, because an installation may have been stripped of
     * files that no program needs.
     */
    void requireKept(PluginList list, Consumer<String> warnings) throws IOException {
        for (Row row : rows) {
            String first = row.patterns().get(0);
            if (!patterns(list.omitted()).contains(first)
                    && matches(home, first).isEmpty()) {
                String lack = home + " lacks " + first + ", which " + list.file() + " does not omit: add the line "
                        + row.part() + ", or assemble from the standard distribution";
                if (first.startsWith("lib/")) {
                    throw new InvalidAssemblyException(lack);
                }
                warnings.accept(lack);
            }
        }
    }

    /** Deletes the files of some parts, except the jars that the rest of the distribution requires. Returns the names of those jars. */
    List<Path> delete(Collection<String> parts, Path distribution) throws IOException {
        Set<Path> files = new LinkedHashSet<>();
        for (String pattern : patterns(parts)) {
            files.addAll(matches(distribution, pattern));
        }
        Set<Path> required = RequiredLibraries.of(distribution, files);
        List<Path> kept = new ArrayList<>();
        for (Path file : files) {
            if (required.contains(file.getFileName())) {
                kept.add(file.getFileName());
            } else {
                Directories.delete(file);
            }
        }
        return kept;
    }

    /** Returns the files below a directory that match a pattern. Only the last name of a pattern may have wildcards. */
    private static List<Path> matches(Path root, String pattern) throws IOException {
        String path = pattern.replaceFirst("/$", "");
        int start = path.lastIndexOf('/') + 1;
        PathMatcher name = root.getFileSystem().getPathMatcher("glob:" + path.substring(start));
        return Directories.list(root.resolve(path.substring(0, start))).stream()
                .filter(file -> name.matches(file.getFileName()))
                .toList();
    }
}
