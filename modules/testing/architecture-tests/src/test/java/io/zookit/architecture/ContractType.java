package io.zookit.architecture;

import io.zookit.spi.PluginKind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * The text form of an exported type.
 *
 * @param name its fully qualified name
 * @param head its kind, supertypes and permitted subtypes
 * @param lines its members, one per line
 */
record ContractType(String name, String head, SortedSet<String> lines) {
    /** Enums whose values only plugins produce, so that a plugin never receives an unknown constant. */
    private static final Set<String> ONLY_NAMED_BY_PLUGINS = Set.of(PluginKind.class.getName());

    private boolean isInterface() {
        return head.startsWith("interface ");
    }

    /** Returns the changes that would break a plugin compiled against an earlier version of this type. */
    List<String> breaks(ContractType earlier) {
        List<String> breaks = new ArrayList<>();
        if (!head.equals(earlier.head)) {
            breaks.add("is \"" + head + "\", was \"" + earlier.head + "\"");
        }
        for (String line : earlier.lines) {
            boolean madeOptional = isInterface() && lines.contains(line.replaceFirst("^abstract ", "default "));
            if (!lines.contains(line) && !madeOptional) {
                breaks.add("has no longer \"" + line + "\"");
            }
        }
        for (String line : additions(earlier)) {
            if (line.startsWith("abstract ") || line.startsWith("protected abstract ")) {
                breaks.add("asks for \"" + line + "\", which no plugin has yet");
            } else if (line.startsWith("constant ") && !ONLY_NAMED_BY_PLUGINS.contains(name)) {
                breaks.add("has a new \"" + line + "\", for which a switch in a plugin has no branch");
            }
        }
        return breaks.stream().map(line -> name + " " + line).toList();
    }

    /**
     * Returns the changes that would break an application compiled against an earlier version of this type. Unlike
     * {@link #breaks}, this allows new enum constants, supertypes and permitted subtypes, and new values of constants.
     */
    List<String> breaksForApplications(ContractType earlier) {
        List<String> breaks = new ArrayList<>();
        if (!headAccepts(earlier)) {
            breaks.add("is \"" + head + "\", was \"" + earlier.head + "\"");
        }
        Set<String> signatures = lines.stream().map(ContractType::signature).collect(Collectors.toSet());
        for (String line : earlier.lines) {
            if (!signatures.contains(signature(line))) {
                breaks.add("has no longer \"" + line + "\"");
            }
        }
        for (String line : additions(earlier)) {
            if (line.matches("(protected )?abstract .*") && earlier.isExtensible()) {
                breaks.add("requires \"" + line + "\", which existing implementations lack");
            }
        }
        return breaks.stream().map(line -> name + " " + line).toList();
    }

    /** Returns a member without its value, and without the modifiers that do not affect a caller. */
    private static String signature(String line) {
        return line.replaceFirst(" = .*", "").replaceFirst("^(protected )?(abstract|default) ", "$1");
    }

    /** Returns whether another module can implement or extend this type. */
    private boolean isExtensible() {
        return !headWords().contains("permits")
                && (isInterface() || lines.stream().anyMatch(line -> line.startsWith("new(")));
    }

    private boolean headAccepts(ContractType earlier) {
        Set<String> now = headWords();
        Set<String> before = earlier.headWords();
        for (String restriction : List.of("final", "abstract", "permits")) {
            if (!before.remove(restriction) && now.contains(restriction)) {
                return false;
            }
        }
        return now.containsAll(before);
    }

    private Set<String> headWords() {
        return new HashSet<>(List.of(head.split(",? ")));
    }

    /** Returns the lines that an earlier version of this type lacks. */
    List<String> additions(ContractType earlier) {
        return lines.stream().filter(line -> !earlier.lines.contains(line)).toList();
    }
}
