package io.zookit.kernel.isolation;

import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleReference;
import java.util.Collection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes the JDBC drivers that a plugin bundles. {@code DriverManager} searches for drivers only once per process,
 * in the context class loader of the first thread that uses it, so it would find the drivers of at most one plugin. A
 * driver registers itself when its class is initialized, and {@code DriverManager} exposes it only to code that sees
 * the same class.
 */
public final class JdbcDrivers {
    private static final Logger LOG = LoggerFactory.getLogger(JdbcDrivers.class);
    /** Referenced by name so that the kernel does not depend on the {@code java.sql} module. */
    private static final String SERVICE = "java.sql.Driver";

    private JdbcDrivers() {}

    /**
     * Initializes the drivers in a plugin's jars. A driver that fails is skipped with a warning, because a jar may
     * contain drivers that the plugin does not use.
     */
    public static void initialise(Collection<ModuleReference> modules, ClassLoader loader, String place) {
        for (ModuleReference module : modules) {
            for (ModuleDescriptor.Provides provides : module.descriptor().provides()) {
                if (provides.service().equals(SERVICE)) {
                    provides.providers().forEach(driver -> initialise(driver, loader, place));
                }
            }
        }
    }

    private static void initialise(String driver, ClassLoader loader, String place) {
        ContextLoader context = new ContextLoader(loader);
        ClassLoader before = context.enter();
        try {
            Class.forName(driver, true, loader);
        } catch (ClassNotFoundException | LinkageError broken) {
            LOG.warn("{}: the JDBC driver {} cannot be used: {}", place, driver, broken.toString());
        } finally {
            ContextLoader.leave(before);
        }
    }
}
