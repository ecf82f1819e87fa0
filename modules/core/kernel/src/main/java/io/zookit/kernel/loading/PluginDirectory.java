package io.zookit.kernel.loading;

import io.zookit.config.Problem;
import io.zookit.spi.PluginKind;
import java.io.IOException;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One plugin directory, as described by the module descriptors of its jars. Reading the descriptors runs no plugin
 * code. Defects are recorded rather than reported, because a defect is an error only if the plugin is selected.
 */
public final class PluginDirectory {
    private final Path path;
    private final String place;
    private final Map<String, ModuleReference> modules = new TreeMap<>();
    private final List<Path> jars = new ArrayList<>();
    private final List<ModuleReference> providerModules = new ArrayList<>();
    private final Set<PluginKind> kinds = new TreeSet<>();
    private final List<String> faults = new ArrayList<>();
    private final List<String> nonModuleJars = new ArrayList<>();
    private boolean modular = true;

    private PluginDirectory(Path path, String place) {
        this.path = path;
        this.place = place;
    }

    /**
     * Reads the plugin directories below a root.
     *
     * @param problems receives an error if the root is unreadable or contains jars directly
     */
    public static List<PluginDirectory> below(Path root, List<Problem> problems) {
        List<PluginDirectory> directories = new ArrayList<>();
        try {
            for (Path entry : sortedEntries(root)) {
                String name = name(entry);
                if (Files.isDirectory(entry) && !name.startsWith(".")) {
                    directories.add(read(entry, name(root) + "/" + name));
                } else if (name.endsWith(".jar")) {
                    problems.add(Problem.error(name(root) + "/" + name
                            + ": each plugin needs its own directory. Move the plugin's jars to "
                            + name(root) + "/<kind>-<id>/."));
                }
            }
        } catch (IOException unreadable) {
            problems.add(Problem.error(root + ": cannot be read: " + unreadable));
        }
        return directories;
    }

    /**
     * Reads one plugin directory.
     *
     * @param place the name of the directory in messages
     */
    public static PluginDirectory read(Path path, String place) {
        PluginDirectory directory = new PluginDirectory(path, place);
        try {
            for (Path entry : sortedEntries(path)) {
                if (name(entry).endsWith(".jar")) {
                    directory.addJar(entry);
                } else if (Files.isDirectory(entry) && containsJar(entry)) {
                    directory.faults.add(place + ": jars in " + place + "/" + name(entry)
                            + " are never used. The plugin was probably copied into the directory instead of"
                            + " replacing it. Remove "
                            + place + " and install the plugin again: zkTool.sh plugin install.");
                }
            }
        } catch (IOException unreadable) {
            directory.faults.add(place + ": cannot be read: " + unreadable);
        }
        directory.findProviders();
        directory.checkPackages();
        if (directory.providerModules.isEmpty()) {
            directory.nonModuleJars.forEach(reason -> directory.faults.add(place + ": " + reason + ". Replace it."));
        }
        directory.checkSingleProvider();
        if (directory.faults.isEmpty() && directory.providerModules.isEmpty()) {
            directory.faults.add(place + ": no provider of a plugin in this directory"
                    + (directory.jars.isEmpty() ? ", not even a jar" : directory.providerHint())
                    + ". Put the plugin's jars there or remove it.");
        }
        return directory;
    }

    private static boolean containsJar(Path directory) throws IOException {
        for (Path entry : sortedEntries(directory)) {
            if (name(entry).endsWith(".jar")) {
                return true;
            }
        }
        return false;
    }

    private void findProviders() {
        for (ModuleReference module : modules.values()) {
            boolean provider = false;
            for (ModuleDescriptor.Provides provides : module.descriptor().provides()) {
                Optional<ProviderKinds> kind = ProviderKinds.ofService(provides.service());
                if (kind.isPresent()) {
                    provider = true;
                    kinds.add(kind.get().kind());
                }
            }
            if (provider) {
                providerModules.add(module);
            }
        }
    }

    /** Returns a hint on how to declare the missing provider, if the directory name indicates the kind of plugin. */
    private String providerHint() {
        String name = name(path);
        return ProviderKinds.kindOf(name.substring(0, Math.max(0, name.indexOf('-'))))
                .map(kind -> ". The module-info of a " + kind.word() + " plugin must declare provides "
                        + ProviderKinds.serviceOf(kind)
                        + " with its provider; a jar without module-info names it in META-INF/services")
                .orElse("");
    }

    private void addJar(Path jar) {
        jars.add(jar);
        try {
            for (ModuleReference module : ModuleFinder.of(jar).findAll()) {
                if (module.descriptor().packages().contains("org.slf4j")) {
                    // Many libraries depend on slf4j. They log through the server's copy.
                    jars.remove(jar);
                    continue;
                }
                ModuleReference other = modules.putIfAbsent(module.descriptor().name(), module);
                if (other != null
                        && Collections.disjoint(
                                other.descriptor().packages(),
                                module.descriptor().packages())) {
                    // Two different libraries have the same module name.
                    modular = false;
                } else if (other != null) {
                    faults.add(place + ": module " + module.descriptor().name() + " is in " + fileName(other)
                            + " and in " + fileName(module) + ". Keep one of them.");
                }
            }
        } catch (FindException broken) {
            String reason = reason(broken);
            if (!(broken.getCause() instanceof IOException)
                    && ClassVersionErrors.newerJava(reason).isEmpty()) {
                // A valid jar from which no module can be derived, for example because of its name.
                modular = false;
                nonModuleJars.add(name(jar) + " cannot be read as a module: " + reason);
                return;
            }
            faults.add(place + ": " + name(jar) + " "
                    + ClassVersionErrors.newerJava(reason)
                            .orElse("cannot be read as a module: " + reason + ". Replace it."));
        }
    }

    private void checkPackages() {
        Map<String, ModuleReference> owners = new TreeMap<>();
        for (ModuleReference module : modules.values()) {
            for (String name : new TreeSet<>(module.descriptor().packages())) {
                ModuleReference other = owners.putIfAbsent(name, module);
                if (other != null && !providerModules.contains(module) && !providerModules.contains(other)) {
                    // Two libraries split a package, which modules do not allow.
                    modular = false;
                } else if (other != null) {
                    faults.add(place + ": package " + name + " is in " + fileName(other) + " and in " + fileName(module)
                            + ". Keep one of them.");
                    break;
                }
            }
        }
    }

    /**
     * Rejects a directory with two plugins. Building into a directory that holds an earlier build can leave both the
     * old and the new plugin, and the old plugin might be selected.
     */
    private void checkSingleProvider() {
        List<ModuleReference> providers = providerModules;
        if (providers.size() > 1) {
            faults.add(place + ": two plugins, " + providers.get(0).descriptor().name() + " in "
                    + fileName(providers.get(0)) + " and "
                    + providers.get(1).descriptor().name() + " in " + fileName(providers.get(1))
                    + ". Each plugin needs its own directory. Remove the unwanted jar, or rebuild the"
                    + " plugin after mvn clean.");
        }
    }

    /** Returns whether each jar is a module, with a name and packages of its own. */
    boolean isModular() {
        return modular;
    }

    List<Path> jars() {
        return jars;
    }

    public String place() {
        return place;
    }

    /** Returns the modules of all jars, by name. */
    Map<String, ModuleReference> modules() {
        return modules;
    }

    /** Returns a finder for exactly the modules of this directory, which does not read the jars again. */
    ModuleFinder finder() {
        return new ModuleFinder() {
            @Override
            public Optional<ModuleReference> find(String name) {
                return Optional.ofNullable(modules.get(name));
            }

            @Override
            public Set<ModuleReference> findAll() {
                return Set.copyOf(modules.values());
            }
        };
    }

    /** Returns the defects that were found without running any code. */
    List<String> faults() {
        return faults;
    }

    /** Returns the modules that provide a plugin. */
    public List<ModuleReference> providerModules() {
        return providerModules;
    }

    /** Returns the names of the {@link #providerModules}. */
    Set<String> providerNames() {
        Set<String> names = new TreeSet<>();
        for (ModuleReference module : providerModules) {
            names.add(module.descriptor().name());
        }
        return names;
    }

    /** Returns the kinds of plugin that the descriptors declare. */
    Set<PluginKind> kinds() {
        return kinds;
    }

    /**
     * Returns the plugin that the directory name suggests by the convention {@code <kind>-<id>}. Empty if the name does
     * not follow the convention or the descriptors contradict it.
     */
    Optional<PluginName> nameHint() {
        String name = name(path);
        int dash = name.indexOf('-');
        if (dash < 1 || dash == name.length() - 1) {
            return Optional.empty();
        }
        Optional<PluginKind> kind = ProviderKinds.kindOf(name.substring(0, dash));
        // The descriptors of a defective directory may be missing, so they cannot contradict its name.
        return kind.isPresent() && (!faults.isEmpty() || kinds.contains(kind.get()))
                ? Optional.of(new PluginName(kind.get(), name.substring(dash + 1)))
                : Optional.empty();
    }

    /** Returns the file name of a module, for messages. */
    static String fileName(ModuleReference module) {
        return module.location()
                .map(URI::getPath)
                .map(Path::of)
                .map(PluginDirectory::name)
                .orElse(module.descriptor().name());
    }

    private static String reason(FindException broken) {
        Throwable cause = broken.getCause();
        return String.valueOf(cause == null ? broken.getMessage() : cause.getMessage());
    }

    private static List<Path> sortedEntries(Path directory) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory)) {
            for (Path entry : stream) {
                entries.add(entry);
            }
        }
        entries.sort(null);
        return entries;
    }

    /** Returns the last element of a path. */
    public static String name(Path path) {
        Path name = path.getFileName();
        return name == null ? path.toString() : name.toString();
    }
}
