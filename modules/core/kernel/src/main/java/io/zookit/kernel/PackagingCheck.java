package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.kernel.diagnostics.PluginMetrics;
import io.zookit.kernel.diagnostics.ReadinessChecks;
import io.zookit.kernel.isolation.ContextLoader;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.PluginDirectory;
import io.zookit.kernel.loading.PluginLayer;
import io.zookit.kernel.loading.ProviderLoader;
import io.zookit.kernel.loading.ServiceFiles;
import io.zookit.kernel.loading.SpiVersion;
import io.zookit.kernel.settings.PluginSettings;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginProvider;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.storage.StorageCodecProvider;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.spi.storage.StorageWrapperProvider;
import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleReference;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Validates a built plugin directory more strictly than a server does. Anything that a server would only warn about, or
 * would detect later, is an error here. The TCK's {@code PluginPackagingContract} is built on this class.
 */
public final class PackagingCheck {
    private final PluginDirectory directory;
    private final Path workDirectory;
    private final List<String> problems = new ArrayList<>();

    private PackagingCheck(PluginDirectory directory, Path workDirectory) {
        this.directory = directory;
        this.workDirectory = workDirectory;
    }

    /**
     * Validates a plugin directory. If the caller runs from the class path, the server's modules are loaded again in a
     * separate module layer.
     *
     * @param pluginDirectory the directory with the plugin's jar and its dependencies
     * @param workDirectory an empty directory, used as the data directory of the plugins that are created
     * @return one line for each problem; empty if the plugin is ready to ship
     */
    public static List<String> check(Path pluginDirectory, Path workDirectory) {
        if (PackagingCheck.class.getModule().getLayer() == null) {
            return checkInLayer(pluginDirectory, workDirectory);
        }
        Path name = pluginDirectory.toAbsolutePath().getFileName();
        PackagingCheck check =
                new PackagingCheck(PluginDirectory.read(pluginDirectory, String.valueOf(name)), workDirectory);
        check.checkDescriptors();
        check.checkLoaded();
        return check.problems;
    }

    private static List<String> checkInLayer(Path pluginDirectory, Path workDirectory) {
        try {
            Object found = ServerLayer.ofClassPath()
                    .findLoader("io.zookit.kernel")
                    .loadClass(PackagingCheck.class.getName())
                    .getMethod("check", Path.class, Path.class)
                    .invoke(null, pluginDirectory, workDirectory);
            return ((List<?>) Objects.requireNonNull(found))
                    .stream().map(String::valueOf).toList();
        } catch (InvocationTargetException failed) {
            throw new IllegalStateException("the check failed", failed.getCause());
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException("the check cannot be called in its layer", impossible);
        }
    }

    private void checkDescriptors() {
        for (ModuleReference module : directory.providerModules()) {
            ModuleDescriptor descriptor = module.descriptor();
            String prefix = directory.place() + ": module " + descriptor.name() + " ";
            if (descriptor.isAutomatic()) {
                problems.add(prefix + "has no module-info. Add one.");
                continue;
            }
            // A package may be exported or opened to a named library, such as a JSON mapper.
            if (descriptor.exports().stream().anyMatch(exports -> !exports.isQualified())
                    || descriptor.opens().stream().anyMatch(opens -> !opens.isQualified())
                    || descriptor.isOpen()) {
                problems.add(prefix + "exports or opens a package. A plugin exports nothing.");
            }
            if (PluginLayer.compiledSpi(descriptor).isEmpty()) {
                problems.add(prefix
                        + "does not declare the SPI version it was compiled for. Compile the module against"
                        + " the published jar of "
                        + SpiVersion.MODULE + " and require that module.");
            }
            try {
                ServiceFiles.differences(module)
                        .forEach(difference -> problems.add(directory.place() + ": " + difference));
            } catch (IOException unreadable) {
                problems.add(prefix + "cannot be read: " + unreadable);
            }
        }
    }

    private void checkLoaded() {
        ModuleLayer server = PackagingCheck.class.getModule().getLayer();
        List<Problem> found = new ArrayList<>();
        PluginLayer.define(directory, server, problems).ifPresent(code -> {
            List<DiscoveredPlugin> candidates = ProviderLoader.of(code, directory.place(), found);
            if (candidates.isEmpty() && found.isEmpty()) {
                problems.add(directory.place() + ": no provider was found in its layer.");
            }
            Map<DiscoveredPlugin, List<Setting>> declared = Plugins.declared(candidates, found);
            declared.forEach(this::checkSettings);
            declared.forEach(this::checkCreate);
        });
        found.forEach(problem -> problems.add(problem.message()));
    }

    private void checkSettings(DiscoveredPlugin candidate, List<Setting> settings) {
        Set<String> names = new HashSet<>();
        for (Setting setting : settings) {
            String prefix = candidate.name() + ": the setting \"" + setting.name() + "\" ";
            if (!setting.name().matches("[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*")) {
                problems.add(prefix + "cannot be written as a key. Use letters, digits, dots and dashes.");
            }
            if (!names.add(setting.name())) {
                problems.add(prefix + "is declared twice.");
            }
            if (setting.description().isBlank()) {
                problems.add(prefix + "has no description.");
            }
            if (setting.aliases().stream().anyMatch(alias -> alias.isBlank() || alias.startsWith("zookeeper."))) {
                problems.add(prefix + "has an alias that is empty or has the prefix zookeeper.");
            }
        }
    }

    private static Object create(PluginProvider<?> provider, PluginContext context) {
        if (provider instanceof StorageCodecProvider codec) {
            return codec.codec(context);
        }
        return provider instanceof StorageProvider storage
                ? io.zookit.storagehost.StorageAdapters.create(storage, context)
                : provider.create(context);
    }

    private void checkCreate(DiscoveredPlugin candidate, List<Setting> settings) {
        if (candidate.provider() instanceof StorageWrapperProvider) {
            // It needs a storage to wrap; StorageWrapperContract supplies one.
            return;
        }
        Config config = Config.of(
                Map.of(BasicKey.DATA_DIR.key(), workDirectory.toAbsolutePath().toString()));
        PluginSettings values = new PluginSettings(candidate, settings, config, new ArrayList<>());
        Surroundings surroundings = Surroundings.ofMachine("packaging-check");
        try {
            ContextLoader context = ContextLoader.of(candidate.provider());
            PluginContext environment = new ServerPluginContext(
                    values,
                    surroundings.clock(),
                    new SplittableRandom(surroundings.randomSeed()),
                    surroundings.serverName(),
                    config.dataDir(),
                    config.dataLogDir(),
                    false,
                    context.loader(),
                    candidate.name(),
                    new PluginMetrics(),
                    new ReadinessChecks(),
                    config);
            Object instance = context.call(() -> create(candidate.provider(), environment));
            // A closeable plugin must be safe to close even if it was never started.
            if (instance instanceof AutoCloseable closeable) {
                closeable.close();
            } else if (instance == null) {
                problems.add(candidate.name() + ": create returned null.");
            }
        } catch (SettingException missing) {
            // A plugin may fail for lack of a setting that has no default.
            if (settings.stream().noneMatch(setting -> setting.defaultValue() == null)) {
                problems.add(candidate.name() + ": rejects its own default settings: " + missing.getMessage());
            }
        } catch (Exception | LinkageError broken) {
            problems.add(candidate.name() + ": cannot be created with its default settings and then closed: " + broken);
        }
    }
}
