package io.zookit.architecture;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** The exported types of one or more modules, in a form that can be stored and compared. */
final class Contracts {
    private static final String INDENT = "    ";

    private final SortedMap<String, ContractType> types;

    private Contracts(SortedMap<String, ContractType> types) {
        this.types = Collections.unmodifiableSortedMap(types);
    }

    /** Returns the current API of the named modules. */
    static Contracts compiled(String... modules) throws IOException, ReflectiveOperationException {
        SortedMap<String, ContractType> types = new TreeMap<>();
        SourceTree house = SourceTree.here();
        List<URL> classPath = new ArrayList<>();
        for (SourceModule part : house.modules()) {
            classPath.add(part.classes().toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), Contracts.class.getClassLoader())) {
            for (String module : modules) {
                ContractText.of(house.module(module).classes(), loader).forEach(type -> types.put(type.name(), type));
            }
        }
        return new Contracts(types);
    }

    /** Parses the output of {@link #text}. */
    static Contracts parse(String text) {
        SortedMap<String, ContractType> types = new TreeMap<>();
        String name = "";
        for (String line : text.lines().toList()) {
            if (line.startsWith(INDENT)) {
                types.get(name).lines().add(line.strip());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                name = line.replaceFirst("^((abstract|final) )?\\w+ ([\\w.]+).*", "$3");
                types.put(name, new ContractType(name, line, new TreeSet<>()));
            }
        }
        return new Contracts(types);
    }

    /** Returns one paragraph for each type, sorted by name. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (ContractType type : types.values()) {
            text.append('\n').append(type.head()).append('\n');
            type.lines().forEach(line -> text.append(INDENT).append(line).append('\n'));
        }
        return text.toString();
    }

    /** Returns the changes that would break a plugin compiled against an earlier API. */
    List<String> breaks(Contracts earlier) {
        return breaks(earlier, ContractType::breaks);
    }

    /** Returns the changes that would break an application compiled against an earlier API. */
    List<String> breaksForApplications(Contracts earlier) {
        return breaks(earlier, ContractType::breaksForApplications);
    }

    private List<String> breaks(Contracts earlier, BiFunction<ContractType, ContractType, List<String>> rules) {
        List<String> breaks = new ArrayList<>();
        for (ContractType before : earlier.types.values()) {
            ContractType now = types.get(before.name());
            breaks.addAll(now == null ? List.of(before.name() + " is gone") : rules.apply(now, before));
        }
        return breaks;
    }

    /** Returns the types and members that an earlier API lacks. */
    List<String> additions(Contracts earlier) {
        List<String> additions = new ArrayList<>();
        for (ContractType now : types.values()) {
            ContractType before = earlier.types.get(now.name());
            if (before == null) {
                additions.add(now.head());
            } else {
                now.additions(before).forEach(line -> additions.add(now.name() + ": " + line));
            }
        }
        return additions;
    }

    int size() {
        return types.size();
    }
}
