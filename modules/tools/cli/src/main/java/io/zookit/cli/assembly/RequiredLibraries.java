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

/** Finds the jars in {@code lib/} that the plugins of a distribution require, directly or indirectly, and do not bundle. */
final class RequiredLibraries {
    private RequiredLibraries() {}

    /** Returns the file names of those jars. */
    static Set<Path> of(Path lib, Path plugins) throws IOException {
        Map<String, ModuleReference> libraries = modules(lib);
        Set<Path> required = new HashSet<>();
        for (Path plugin : Directories.list(plugins)) {
            Map<String, ModuleReference> found = modules(plugin);
            Deque<ModuleReference> open = new ArrayDeque<>(found.values());
            while (!open.isEmpty()) {
                for (Requires requires : open.remove().descriptor().requires()) {
                    ModuleReference library = libraries.get(requires.name());
                    if (library != null
                            && !requires.modifiers().contains(Requires.Modifier.STATIC)
                            && found.putIfAbsent(requires.name(), library) == null) {
                        open.add(library);
                        required.add(fileName(library));
                    }
                }
            }
        }
        // The server loads the planner as a service, for the status that the admin server shows.
        ModuleReference planner = libraries.get("io.zookit.planner");
        if (planner != null && Files.exists(plugins.resolve("admin"))) {
            required.add(fileName(planner));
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
