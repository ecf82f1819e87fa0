package io.zookit.cli.config;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the files of a new plugin from a template plugin, by replacing the template's name with the new name.
 * Template names are ordinary words, such as "token", so occurrences that do not refer to the plugin are left
 * unchanged.
 */
final class ProjectTemplate {
    /** The project's copy of its parent POM. Maven could not find the original without a path in the project's POM. */
    static final String PARENT_POM = ".mvn/zookit-plugin-parent.xml";

    /** The name of the template for each plugin kind. */
    private static final Map<String, String> WORDS = Map.of(
            "auth",
            "token",
            "authorization",
            "paths",
            "metrics",
            "graphite",
            "protocol",
            "counter",
            "session",
            "patient",
            "storage",
            "journal",
            "transport",
            "selector");

    private static final Pattern ID = Pattern.compile("[a-z][a-z0-9]*(-[a-z0-9]+)*");
    private static final Pattern GROUP = Pattern.compile("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)*");
    private static final Set<String> KEYWORDS = Set.of(
            ("abstract assert boolean break byte case catch char class const continue default do double else enum extends false final"
                            + " finally float for goto if implements import instanceof int interface long native new null package private"
                            + " protected public return short static strictfp super switch synchronized this throw throws transient true"
                            + " try void volatile while")
                    .split(" ", -1));

    private final Map<Pattern, String> renames = new LinkedHashMap<>();

    private ProjectTemplate(String kind, String word, String id, String group) {
        String joined = id.replace("-", "");
        String packageWord = KEYWORDS.contains(joined) ? joined + kind : joined;
        StringBuilder type = new StringBuilder();
        for (String part : id.split("-", -1)) {
            type.append(part.substring(0, 1).toUpperCase(Locale.ROOT)).append(part.substring(1));
        }
        String oldType = word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
        // First normalize the templates that differ from the rest: one is a plugin of Zookit itself and uses its
        // package, and five reuse the pom.xml of the storage template.
        rename("\\bio\\.zookit\\." + kind + "\\." + word + "\\b", "com.example.zookit." + word);
        rename("\\bio/zookit/" + kind + "/" + word + "\\b", "com/example/zookit/" + word);
        rename("\\bstorage-journal\\b", kind + "-" + word);
        rename("\\bA storage plugin\\b", (kind.startsWith("a") ? "An " : "A ") + kind + " plugin");
        rename("(?<=com[./]example[./]zookit[./])" + word + "\\b", packageWord);
        rename("\\bcom\\.example\\b", group);
        rename("\\bcom/example\\b", group.replace('.', '/'));
        rename("\\b" + oldType + "(?=[A-Z])", type.toString());
        rename("(?<=\\b" + kind + "[-.])" + word + "\\b", id);
        rename("(?<=\")" + word + "(?=\"|-)", id);
        rename("(?<=\\{@code )" + word + "(?=})", id);
        rename("(?<=`)" + word + "(?=`)", id);
        rename("(?<=plugin\\." + kind + "=[a-z,]{0,60})" + word + "\\b", id);
        rename("(?<=Example plugin: |Template plugin: )" + word, id);
        rename("(Example|Template) plugin: ", "");
        rename("(?m)^    requires io\\.zookit\\.spi;", """
                    // Add a line for each library that you import. Its module name may differ from its package; this prints it:
                    //   mvn dependency:list -DincludeScope=runtime
                    requires io.zookit.spi;\
                """);
        // Remove the format check. The new names can make lines too long, which would fail the check in a freshly
        // generated project.
        rename("(?s)\\R *<!-- Keeps the code in one format.*?</profiles>\\R", "");
        rename("\\.\\./\\.\\./modules/api/plugin-parent/pom\\.xml", PARENT_POM);
    }

    private void rename(String pattern, String name) {
        renames.put(Pattern.compile(pattern), Matcher.quoteReplacement(name));
    }

    /** Returns the plugin kinds that have a template, as a human-readable list. */
    static String kinds() {
        List<String> kinds = WORDS.keySet().stream().sorted().toList();
        return String.join(", ", kinds.subList(0, kinds.size() - 1)) + " or " + kinds.getLast();
    }

    /**
     * Validates the names and prepares the renaming.
     *
     * @param kind one of {@link #kinds}
     * @param id the id of the new plugin
     * @param group the Maven group id, also used as the package prefix
     * @throws IllegalArgumentException if a name is invalid; the message describes the expected form
     */
    static ProjectTemplate of(String kind, String id, String group) {
        String word = WORDS.get(kind);
        if (word == null) {
            throw new IllegalArgumentException(kind + ": expected " + kinds());
        }
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    id + ": expected lowercase letters, digits and single dashes, starting with a letter");
        }
        if (!GROUP.matcher(group).matches()
                || Set.of(group.split("\\.", -1)).stream().anyMatch(KEYWORDS::contains)) {
            throw new IllegalArgumentException(group + ": expected the name of a package, such as org.acme");
        }
        return new ProjectTemplate(kind, word, id, group);
    }

    /** Returns the files of the new project, by relative path. */
    Map<String, byte[]> files(Map<String, byte[]> template) {
        Map<String, byte[]> files = new TreeMap<>();
        template.forEach((name, content) -> files.put(
                renamed(name),
                renamed(new String(content, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8)));
        return files;
    }

    private String renamed(String text) {
        String renamed = text;
        for (Map.Entry<Pattern, String> rename : renames.entrySet()) {
            renamed = rename.getKey().matcher(renamed).replaceAll(rename.getValue());
        }
        return renamed;
    }
}
