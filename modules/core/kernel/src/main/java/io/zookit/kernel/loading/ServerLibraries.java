package io.zookit.kernel.loading;

import java.lang.module.FindException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * Finds modules that are in the server's library directory but that the server does not use, such as the Java client. A
 * plugin that requires such a module loads it into the plugin's own layer. The jars are opened only when a required
 * module is missing from both the server and the plugin.
 *
 * <p>It also finds the empty modules of the JDK, such as {@code java.se}, and {@code jdk.crypto.ec} since Java 22. The JVM
 * does not resolve them by default, but libraries require them.
 */
final class ServerLibraries implements ModuleFinder {
    private final ModuleFinder beside;

    ServerLibraries(ModuleLayer server) {
        beside = server.configuration()
                .findModule(SpiVersion.MODULE)
                .flatMap(contracts -> contracts.reference().location())
                .flatMap(ServerLibraries::directory)
                .map(directory -> ModuleFinder.of(directory))
                .orElse(ModuleFinder.of());
    }

    /** Returns the directory of a module's jar, or empty if the module is not in a jar. */
    private static Optional<Path> directory(URI module) {
        boolean jar = module.getScheme().equals("file") && module.getPath().endsWith(".jar");
        return jar ? Optional.ofNullable(Path.of(module).getParent()) : Optional.empty();
    }

    @Override
    public Optional<ModuleReference> find(String name) {
        Optional<ModuleReference> ofJdk = ModuleFinder.ofSystem().find(name);
        if (ofJdk.isPresent()) {
            return ofJdk.filter(module -> module.descriptor().packages().isEmpty());
        }
        try {
            return beside.find(name);
        } catch (FindException mixed) {
            // The directory holds an application's assorted jars and is not a valid module directory.
            return Optional.empty();
        }
    }

    /**
     * Returns an empty set. The module system calls this method to bind services and to resolve automatic modules.
     * Listing the directory's modules here would add its logging and tool libraries to the plugin's layer.
     */
    @Override
    public Set<ModuleReference> findAll() {
        return Set.of();
    }
}
