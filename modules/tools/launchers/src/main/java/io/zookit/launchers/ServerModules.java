package io.zookit.launchers;

import io.zookit.config.Config;
import io.zookit.server.Main;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.reflect.InvocationTargetException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts the server or the tools, whether {@code lib/} is on the module path or the class path. Plugins are modules
 * that depend on the server's modules, so a launch from the class path first creates a module layer.
 */
public final class ServerModules {
    private static final String PLUGINS_PROPERTY = "zookit.plugins";
    private static final String SERVER_MODULE = "io.zookit.server";
    private static final String TOOLS_MODULE = "io.zookit.cli";

    private ServerModules() {}

    /**
     * Runs the server until it is stopped, and exits with its exit code.
     *
     * @param launcher the main class of the process
     * @param arguments the server's command-line arguments
     */
    public static void start(Class<?> launcher, String[] arguments) {
        if (launcher.getModule().isNamed()) {
            Main.main(arguments);
        } else {
            startModule(SERVER_MODULE, Main.class.getName(), launcher, arguments);
        }
    }

    /**
     * Runs a command of {@code zkTool.sh}, and exits with its exit code.
     *
     * @param launcher the main class of the process
     */
    public static void startTool(Class<?> launcher, String... arguments) {
        Tools.require("io.zookit.cli.Main");
        if (launcher.getModule().isNamed()) {
            io.zookit.cli.Main.main(arguments);
        } else {
            startModule(TOOLS_MODULE, io.zookit.cli.Main.class.getName(), launcher, arguments);
        }
    }

    private static void startModule(String module, String main, Class<?> launcher, String[] arguments) {
        Path lib = directoryOf(launcher);
        try {
            modulesOf(lib, module)
                    .findLoader(module)
                    .loadClass(main)
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) withPlugins(arguments, lib));
        } catch (InvocationTargetException failed) {
            throw new IllegalStateException(main + " of " + lib + " failed", failed.getCause());
        } catch (ReflectiveOperationException missing) {
            throw new IllegalStateException(lib + " is not the lib directory of a distribution", missing);
        }
    }

    @SuppressWarnings("restricted")
    private static ModuleLayer modulesOf(Path lib, String module) {
        ModuleLayer boot = ModuleLayer.boot();
        // Service binding adds the logging implementation, which the server loads only as a service.
        Configuration configuration = boot.configuration()
                .resolveAndBind(ModuleFinder.of(DistributionJars.in(lib)), ModuleFinder.of(), Set.of(module));
        ExtraClassPath classPath = new ExtraClassPath(Config.processProperties().getOrDefault("java.class.path", ""));
        ModuleLayer.Controller controller =
                ModuleLayer.defineModulesWithOneLoader(configuration, List.of(boot), classPath);
        ModuleLayer layer = controller.layer();
        if (ServerModules.class.getModule().isNativeAccessEnabled()) {
            layer.modules().forEach(controller::enableNativeAccess);
        }
        classPath.linkTo(layer);
        Thread.currentThread().setContextClassLoader(classPath);
        return layer;
    }

    private static String[] withPlugins(String[] arguments, Path lib) {
        if (Config.processProperties().containsKey(PLUGINS_PROPERTY)) {
            return arguments;
        }
        Path plugins = lib.resolveSibling("plugins");
        return Stream.concat(Stream.of("--plugins", plugins.toString()), Stream.of(arguments))
                .toArray(String[]::new);
    }

    private static Path directoryOf(Class<?> launcher) {
        try {
            Path jar = Path.of(
                    launcher.getProtectionDomain().getCodeSource().getLocation().toURI());
            return Objects.requireNonNull(jar.toAbsolutePath().getParent(), "a jar stands in a directory");
        } catch (URISyntaxException impossible) {
            throw new IllegalStateException(
                    launcher + " was loaded from a location that is not a file path", impossible);
        }
    }
}
