package io.zookit.cli.assembly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adapts the file {@code NOTICE} to the jars of a distribution. */
final class Notice {
    /** A paragraph about libraries starts with {@code NAME (PATTERN.jar, ...)}. */
    private static final Pattern HEADING = Pattern.compile("\\S.*\\(([^()\n]*\\.jar)\\)");

    private static final String RUNTIME = "\nA Java runtime is in runtime/, and its licenses are in runtime/legal/.\n";

    private Notice() {}

    /**
     * Removes the paragraphs of absent jars, and adds one for each jar that has none.
     *
     * @param withOptional whether to keep the paragraphs that name an optional plugin
     */
    static void update(Path distribution, List<Path> jars, boolean withOptional) throws IOException {
        Path file = distribution.resolve("NOTICE");
        if (!Files.exists(file)) {
            return;
        }
        StringBuilder text = new StringBuilder();
        List<Path> unnamed = new ArrayList<>(jars);
        for (String paragraph :
                Files.readString(file).replace("\r", "").replace(RUNTIME, "").split("(?<=\n\n)", -1)) {
            Matcher heading = HEADING.matcher(paragraph);
            if (heading.lookingAt()) {
                PathMatcher names = file.getFileSystem()
                        .getPathMatcher("glob:{" + heading.group(1).replace(", ", ",") + "}");
                boolean isKept = withOptional && PluginList.OPTIONAL.stream().anyMatch(paragraph::contains);
                if (!isKept && jars.stream().map(Path::getFileName).noneMatch(names::matches)) {
                    continue;
                }
                unnamed.removeIf(jar -> names.matches(jar.getFileName()));
            }
            text.append(paragraph);
        }
        text.append(Files.exists(distribution.resolve("runtime")) ? RUNTIME : "");
        for (Path jar : unnamed) {
            if (!String.valueOf(jar.getFileName()).startsWith("zookit-")) {
                text.append(
                        "\nAdded to this distribution (" + jar.getFileName() + ")\n  " + distribution.relativize(jar)
                                + " is under the license of its authors, not under those above.\n");
            }
        }
        Files.writeString(file, text);
    }
}
