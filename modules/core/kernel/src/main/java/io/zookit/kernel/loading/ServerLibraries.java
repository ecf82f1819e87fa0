package io.zookit.kernel.loading;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor.Version;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds modules that are in the server's library directory but that the server does not use, such as the Java client. A
 * plugin that requires such a module loads it into the plugin's own layer. The jars are opened only when a required
 * module is missing from both the server and the plugin.
 *
 * <p>It also finds the empty modules of the JDK, such as {@code java.se} and {@code jdk.crypto.ec}. The JVM
 * does not resolve them by default, but libraries require them.
 */
final class ServerLibraries implements ModuleFinder {
    private static final Version UNVERSIONED = Version.parse("0");

    private final Optional<Path> directory;

    ServerLibraries(ModuleLayer server) {
        this(server.configuration()
                .findModule(SpiVersion.MODULE)
                .flatMap(contracts -> contracts.reference().location())
                .flatMap(ServerLibraries::directory));
    }

    ServerLibraries(Optional<Path> directory) {
        this.directory = directory;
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
        return directory.stream()
                .flatMap(lib -> jars(lib).stream())
                .flatMap(jar -> findIn(jar, name).stream())
                .max(Comparator.comparing(
                        module -> module.descriptor().version().orElse(UNVERSIONED)));
    }

    private static List<Path> jars(Path lib) {
        try (Stream<Path> files = Files.list(lib)) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static Optional<ModuleReference> findIn(Path jar, String name) {
        try {
            return ModuleFinder.of(jar).find(name);
        } catch (FindException noModule) {
            // Users add jars that are not valid modules. These must not hide the others.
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
