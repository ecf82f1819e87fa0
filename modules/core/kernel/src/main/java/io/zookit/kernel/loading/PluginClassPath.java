package io.zookit.kernel.loading;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Loads a plugin whose libraries do not form valid modules, for example because two of them share a package. As in a
 * module layer, the JDK, slf4j and the server's Zookit modules come from the server, and the plugin's jars take
 * precedence for everything else. Thread-safe.
 */
final class PluginClassPath extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final Map<String, Module> serverPackages = new HashMap<>();
    private final PluginDirectory directory;

    private PluginClassPath(PluginDirectory directory, URL[] jars, ModuleLayer server) {
        super(directory.place(), jars, ClassLoader.getPlatformClassLoader());
        this.directory = directory;
        addPackages(server);
    }

    /** Creates the loader for a directory, with the modules beside the server that its jars require. */
    static PluginClassPath of(PluginDirectory directory, ModuleLayer server) {
        Set<URI> jars = new LinkedHashSet<>();
        directory.jars().forEach(jar -> jars.add(jar.toUri()));
        ModuleFinder libraries = new ServerLibraries(server);
        Deque<ModuleReference> unvisited = new ArrayDeque<>(directory.modules().values());
        while (!unvisited.isEmpty()) {
            for (ModuleDescriptor.Requires required :
                    unvisited.remove().descriptor().requires()) {
                String name = required.name();
                if (server.findModule(name).isPresent() || directory.modules().containsKey(name)) {
                    continue;
                }
                Optional<ModuleReference> library = libraries
                        .find(name)
                        .filter(module -> !module.descriptor().packages().isEmpty());
                if (library.isPresent() && jars.add(library.get().location().orElseThrow())) {
                    unvisited.add(library.get());
                }
            }
        }
        return new PluginClassPath(
                directory, jars.stream().map(PluginClassPath::url).toArray(URL[]::new), server);
    }

    /** Returns the descriptor of the jar that contains a package. */
    Optional<ModuleDescriptor> descriptor(String packageName) {
        return directory.modules().values().stream()
                .map(ModuleReference::descriptor)
                .filter(descriptor -> descriptor.packages().contains(packageName))
                .findFirst();
    }

    private static URL url(URI jar) {
        try {
            return jar.toURL();
        } catch (MalformedURLException impossible) {
            throw new IllegalStateException(jar + " is not a file", impossible);
        }
    }

    private void addPackages(ModuleLayer layer) {
        for (Module module : layer.modules()) {
            module.getPackages().forEach(name -> serverPackages.putIfAbsent(name, module));
        }
        layer.parents().forEach(this::addPackages);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> type = findLoadedClass(name);
            if (type == null) {
                type = serverModuleFor(name)
                        .map(module -> Class.forName(module, name))
                        .orElse(null);
            }
            return type == null ? findClass(name) : type;
        }
    }

    /** Returns the server's module that supplies a class: a shared module always, and another one only if the plugin's jars lack the class. */
    private Optional<Module> serverModuleFor(String className) {
        String packageName = className.substring(0, Math.max(0, className.lastIndexOf('.')));
        return Optional.ofNullable(serverPackages.get(packageName))
                .filter(module -> PluginLayer.isShared(module.getName()) || !isBundled(className));
    }

    private boolean isBundled(String className) {
        return findResource(className.replace('.', '/') + ".class") != null;
    }
}
