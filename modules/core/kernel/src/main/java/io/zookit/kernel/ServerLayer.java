package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.jobs.Worker;
import io.zookit.model.Id;
import io.zookit.spi.PluginProvider;
import io.zookit.storagehost.layout.StorageStack;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/**
 * Creates a module layer with the server modules that are visible to plugins. This lets an application that runs from
 * the class path, as most tests do, load plugins in the same way as a server. The classes in the layer are distinct
 * from those on the class path.
 */
final class ServerLayer {
    /** One type from each library that a plugin may share with the server. Its package names the module. */
    private static final List<String> SHARED_LIBRARIES = List.of(
            "io.zookit.wire.JuteReader",
            "io.zookit.json.JsonReader",
            "io.zookit.subtree.ZnodeSession",
            "io.zookit.memberstatus.MemberStatus",
            "io.zookit.health.Assessment");

    private ServerLayer() {}

    /** Creates the layer from the jars or directories from which the server's classes were loaded. */
    static ModuleLayer ofClassPath() {
        List<Path> locations = new ArrayList<>(List.of(
                place(Id.class),
                place(PluginProvider.class),
                place(Config.class),
                place(Plugins.class),
                place(StorageStack.class),
                place(Worker.class),
                place(Logger.class)));
        Set<String> roots = new HashSet<>(Set.of("io.zookit.kernel", "org.slf4j"));
        for (String type : SHARED_LIBRARIES) {
            optionalPlace(type).ifPresent(location -> {
                locations.add(location);
                roots.add(type.substring(0, type.lastIndexOf('.')));
            });
        }
        // Jackson is not a root, because the class path may have it only for the plugin, in any version.
        optionalPlace("tools.jackson.core.json.JsonFactory").ifPresent(locations::add);
        ModuleFinder finder = ModuleFinder.of(locations.toArray(Path[]::new));
        ModuleLayer boot = ModuleLayer.boot();
        Configuration configuration = boot.configuration().resolve(finder, ModuleFinder.of(), roots);
        return ModuleLayer.defineModulesWithOneLoader(
                        configuration, List.of(boot), ClassLoader.getPlatformClassLoader())
                .layer();
    }

    /** Returns the location of a class, if it is on the class path. */
    private static Optional<Path> optionalPlace(String type) {
        try {
            return Optional.of(place(Class.forName(type, false, ServerLayer.class.getClassLoader())));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    /** Returns the jar or directory from which a class was loaded. */
    static Path place(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null) {
            throw new IllegalStateException(type + " was not loaded from a jar or a directory");
        }
        try {
            return Path.of(source.getLocation().toURI());
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(type + " was loaded from a location that is not a file path", impossible);
        }
    }
}
