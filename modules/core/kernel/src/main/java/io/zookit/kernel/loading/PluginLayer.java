package io.zookit.kernel.loading;

import io.zookit.kernel.isolation.JdbcDrivers;
import java.lang.module.Configuration;
import java.lang.module.FindException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleDescriptor.Requires;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.module.ResolutionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the module layer of one plugin directory. All its modules share one dedicated class loader, and the parent is
 * the server's layer. Plugins never see each other's libraries. If the libraries do not form valid modules, the
 * directory is loaded as a {@link PluginClassPath} instead.
 */
public final class PluginLayer {
    private static final Logger LOG = LoggerFactory.getLogger(PluginLayer.class);

    private final PluginDirectory directory;
    private final ModuleLayer server;
    private final ModuleFinder libraries;
    private boolean modular;

    private PluginLayer(PluginDirectory directory, ModuleLayer server) {
        this.directory = directory;
        this.server = server;
        this.modular = directory.isModular();
        this.libraries = new ServerLibraries(server);
    }

    /**
     * Validates a directory's modules against those of the server and creates the layer.
     *
     * @param server the layer that contains the SPI
     * @param faults receives the errors found
     * @return the plugin's code, or empty if there are errors
     */
    public static Optional<PluginCode> define(PluginDirectory directory, ModuleLayer server, List<String> faults) {
        PluginLayer layer = new PluginLayer(directory, server);
        List<String> found = new ArrayList<>(directory.faults());
        layer.checkServerModules(found);
        layer.checkSpiVersion(found);
        layer.checkRequires(found);
        if (found.isEmpty()) {
            PluginCode code = layer.load();
            JdbcDrivers.initialise(directory.modules().values(), code.loader(), directory.place());
            return Optional.of(code);
        }
        faults.addAll(found);
        return Optional.empty();
    }

    private PluginCode load() {
        if (modular) {
            try {
                ModuleLayer layer = define();
                return new PluginCode(layer.modules().iterator().next().getClassLoader(), layer);
            } catch (FindException | ResolutionException | LayerInstantiationException unresolved) {
                LOG.debug("Cannot resolve the modules of {}: {}", directory.place(), unresolved.getMessage());
            }
        }
        LOG.info("Loading {} as a class path, because its libraries do not form valid modules", directory.place());
        return new PluginCode(PluginClassPath.of(directory, server), null);
    }

    private ModuleLayer define() {
        // The directory's modules take precedence over the server's, so a plugin gets its own version of a library. All
        // are roots, because automatic modules declare no dependencies and would not pull in the named modules that
        // they need.
        Configuration configuration = server.configuration()
                .resolve(directory.finder(), libraries, directory.modules().keySet());
        ModuleLayer.Controller controller = ModuleLayer.defineModulesWithOneLoader(
                configuration, List.of(server), ClassLoader.getPlatformClassLoader());
        passOnNativeAccess(controller);
        return controller.layer();
    }

    private void checkServerModules(List<String> faults) {
        for (ModuleReference module : directory.modules().values()) {
            String name = module.descriptor().name();
            if (server.findModule(name).isEmpty()) {
                continue;
            }
            String provided = directory.place() + ": module " + name + " is provided by the server. Remove "
                    + PluginDirectory.fileName(module);
            // Plugins bundle the TLS and SASL libraries and expose none of their types, so the tools can have their own
            // copies.
            if (isShared(name) && !name.equals("io.zookit.tls") && !name.equals("io.zookit.sasl")) {
                faults.add(provided + ".");
            } else if (firstAutomatic().isPresent()) {
                // An automatic module would read both copies.
                modular = false;
            }
        }
    }

    private Optional<ModuleReference> firstAutomatic() {
        return directory.modules().values().stream()
                .filter(module -> module.descriptor().isAutomatic())
                .findFirst();
    }

    /** Returns whether a plugin must use the server's copy of a module because they exchange its types. */
    static boolean isShared(String module) {
        return module.startsWith("io.zookit.")
                || module.equals("org.slf4j")
                || ModuleFinder.ofSystem().find(module).isPresent();
    }

    private void checkSpiVersion(List<String> faults) {
        Optional<SpiVersion> ours = SpiVersion.ofServer();
        for (ModuleReference module : directory.providerModules()) {
            Optional<SpiVersion> theirs = compiledSpi(module.descriptor());
            if (ours.isPresent() && theirs.isPresent() && !ours.get().accepts(theirs.get())) {
                faults.add(ours.get().refusal(directory.place(), theirs.get()));
            }
        }
    }

    /** Returns the SPI version against which a plugin module was compiled, if its descriptor records it. */
    public static Optional<SpiVersion> compiledSpi(ModuleDescriptor plugin) {
        for (Requires requires : plugin.requires()) {
            if (requires.name().equals(SpiVersion.MODULE)) {
                Optional<String> version = requires.rawCompiledVersion();
                return version.isEmpty() ? Optional.empty() : SpiVersion.of(version.get());
            }
        }
        return Optional.empty();
    }

    private void checkRequires(List<String> faults) {
        for (ModuleReference module : directory.modules().values()) {
            for (Requires requires : new TreeSet<>(module.descriptor().requires())) {
                String name = requires.name();
                if (!requires.modifiers().contains(Requires.Modifier.STATIC)
                        && !directory.modules().containsKey(name)
                        && server.findModule(name).isEmpty()
                        && libraries.find(name).isEmpty()) {
                    // Libraries often require modules that their POMs declare as optional.
                    if (directory.providerModules().contains(module)) {
                        faults.add(missingModuleMessage(module.descriptor().name(), name));
                    } else {
                        modular = false;
                    }
                }
            }
        }
    }

    private String missingModuleMessage(String module, String required) {
        String requires = directory.place() + ": module " + module + " requires " + required + ", ";
        return ModuleFinder.ofSystem().find(required).isPresent()
                ? requires + "which Java has but was not started with. Start the server with --add-modules " + required
                        + "."
                : requires + "not in that directory. Add its jar there.";
    }

    /** The JVM warns when a module that its command line does not list loads a native library, and plugins cannot be listed there. */
    @SuppressWarnings("restricted")
    private static void passOnNativeAccess(ModuleLayer.Controller controller) {
        if (PluginLayer.class.getModule().isNativeAccessEnabled()) {
            controller.layer().modules().forEach(controller::enableNativeAccess);
        }
    }
}
