package io.zookit.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs the kernel in a module layer, like a real server. Tests run from the class path, where plugin directories cannot
 * be loaded. This class therefore calls the kernel's public methods in the layer, and returns only JDK types.
 */
final class ModularServer {
    private final ModuleLayer layer = ServerLayer.ofClassPath();

    /** Loads plugins and returns any errors, which must not change if the directories are read beforehand. */
    List<String> failures(Path plugins, String configuration) {
        List<String> reasons = failures(plugins, configuration, false);
        assertEquals(reasons, failures(plugins, configuration, true));
        return reasons;
    }

    private List<String> failures(Path plugins, String configuration, boolean readBefore) {
        try {
            Object source = source(plugins);
            load(readBefore ? read(source) : source, configuration);
            return List.of();
        } catch (InvocationTargetException failed) {
            if (failed.getCause().getClass().getName().equals(StartException.class.getName())) {
                return failed.getCause().getMessage().lines().toList();
            }
            throw new AssertionError(failed.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** Loads plugins, and returns the result of the named accessor. */
    Object product(Path plugins, String configuration, String method) throws ReflectiveOperationException {
        Object loaded = load(source(plugins), configuration);
        return loaded.getClass().getMethod(method).invoke(loaded);
    }

    /** Returns the result of {@code Plugins.list} as text. */
    List<String> list(Path plugins, String configuration) throws ReflectiveOperationException {
        Object found = type("Plugins")
                .getMethod("list", config().getClass(), type("PluginSource"))
                .invoke(null, config(configuration), source(plugins));
        return ((List<?>) found).stream().map(String::valueOf).toList();
    }

    private Object load(Object source, String configuration) throws ReflectiveOperationException {
        Object surroundings =
                type("Surroundings").getMethod("ofMachine", String.class).invoke(null, "test");
        return type("Plugins")
                .getMethod("load", config().getClass(), type("PluginSource"), type("Surroundings"))
                .invoke(null, config(configuration), source, surroundings);
    }

    private Object source(Path plugins) throws ReflectiveOperationException {
        return type("PluginSource").getMethod("directories", Path.class).invoke(null, plugins);
    }

    private Object read(Object source) throws ReflectiveOperationException {
        return type("PluginSource").getMethod("read", type("PluginSource")).invoke(null, source);
    }

    private Object config() throws ReflectiveOperationException {
        return config("");
    }

    private Object config(String text) throws ReflectiveOperationException {
        return loader().loadClass("io.zookit.config.Config")
                .getMethod("parse", String.class, String.class, Map.class)
                .invoke(null, "zoo.cfg", text, Map.of());
    }

    private Class<?> type(String simpleName) throws ReflectiveOperationException {
        return loader().loadClass("io.zookit.kernel." + simpleName);
    }

    private ClassLoader loader() {
        return layer.findLoader("io.zookit.kernel");
    }
}
