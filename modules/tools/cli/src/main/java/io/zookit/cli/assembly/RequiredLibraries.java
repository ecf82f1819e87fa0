package io.zookit.cli.assembly;

import io.zookit.cli.common.PluginFiles;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the jars in {@code lib/} that the remaining parts of a distribution require, directly or indirectly, and do not bundle. */
final class RequiredLibraries {
    private RequiredLibraries() {}

    /** Returns the file names of the jars that a distribution needs, if some of its files are to be omitted. */
    static Set<Path> of(Path distribution, Set<Path> omitted) throws IOException {
        Map<String, ModuleReference> libraries = modules(distribution.resolve("lib"));
        Set<Path> omittedNames = omitted.stream().map(Path::getFileName).collect(Collectors.toSet());
        Map<String, ModuleReference> remaining = new HashMap<>(libraries);
        remaining.values().removeIf(library -> omittedNames.contains(fileName(library)));
        Set<String> required = new HashSet<>(remaining.keySet());
        required.addAll(requiredBy(remaining, libraries));
        Path plugins = distribution.resolve("plugins");
        for (Path plugin : Directories.list(plugins)) {
            required.addAll(requiredBy(modules(plugin), libraries));
        }
        // The planner is loaded as a service, for the status that the admin server shows.
        if (required.contains("io.zookit.health") && Files.exists(plugins.resolve("admin"))) {
            required.add("io.zookit.planner");
        }
        libraries.keySet().retainAll(required);
        return libraries.values().stream().map(RequiredLibraries::fileName).collect(Collectors.toSet());
    }

    /** Returns the names of the other libraries that some modules require. */
    private static Set<String> requiredBy(Map<String, ModuleReference> own, Map<String, ModuleReference> libraries) {
        Set<String> required = new HashSet<>();
        Deque<ModuleReference> open = new ArrayDeque<>(own.values());
        while (!open.isEmpty()) {
            for (Requires requires : open.remove().descriptor().requires()) {
                ModuleReference library = libraries.get(requires.name());
                if (library != null
                        && !requires.modifiers().contains(Requires.Modifier.STATIC)
                        && !own.containsKey(requires.name())
                        && required.add(requires.name())) {
                    open.add(library);
                }
            }
        }
        return required;
    }

    private static Path fileName(ModuleReference library) {
        return Path.of(library.location().orElseThrow()).getFileName();
    }

    private static Map<String, ModuleReference> modules(Path directory) throws IOException {
        Map<String, ModuleReference> modules = new HashMap<>();
        for (Path jar : PluginFiles.jars(directory)) {
            try {
                ModuleFinder.of(jar)
                        .findAll()
                        .forEach(module -> modules.put(module.descriptor().name(), module));
            } catch (FindException noModule) {
                // Such a jar requires nothing, and cannot be required.
            }
        }
        return modules;
    }
}
