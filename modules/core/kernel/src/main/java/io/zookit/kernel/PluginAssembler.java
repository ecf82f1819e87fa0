package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.kernel.diagnostics.PluginMetrics;
import io.zookit.kernel.diagnostics.ReadinessChecks;
import io.zookit.kernel.diagnostics.StackAttribution;
import io.zookit.kernel.isolation.ContextLoader;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.Discovery;
import io.zookit.kernel.loading.PluginName;
import io.zookit.kernel.settings.PluginSettings;
import io.zookit.kernel.settings.PortConflicts;
import io.zookit.kernel.settings.SchemeNames;
import io.zookit.kernel.settings.Selection;
import io.zookit.kernel.settings.SettingKeys;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginContext;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.auth.IdentityGrantProvider;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.storage.StorageProvider;
import io.zookit.storagehost.layout.StorageStack;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Selects, discovers, configures and creates the plugins of a server, and collects the problems that it finds. An
 * instance is used once.
 */
final class PluginAssembler {
    private static final Logger LOG = LoggerFactory.getLogger(PluginAssembler.class);

    private final Config config;
    private final Surroundings surroundings;
    private final Set<PluginKind> kinds;
    private final StorageStack storages;
    private final List<PluginSettings> resolvedSettings = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    /** The exception from the last plugin that rejected its settings. */
    private @Nullable SettingException lastRejection;

    private final PluginMetrics metrics = new PluginMetrics();
    private final ReadinessChecks readiness = new ReadinessChecks();
    private final StackAttribution attribution = new StackAttribution();

    /** @param kinds the kinds of plugin to load; configuration keys are validated only if all kinds are loaded */
    PluginAssembler(Config config, Surroundings surroundings, Set<PluginKind> kinds) {
        this.config = config;
        this.surroundings = surroundings;
        this.kinds = kinds;
        this.storages = new StorageStack(config);
    }

    /** Returns the errors, warnings and notes collected so far. */
    List<Problem> problems() {
        return problems;
    }

    Plugins assemble(PluginSource source) {
        problems.addAll(config.problems());
        Selection selection = Selection.of(config, problems);
        Map<PluginName, ConfigEntry> chosen = new LinkedHashMap<>(selection.chosen());
        if (!loadsAllKinds()) {
            chosen.keySet().removeIf(name -> !kinds.contains(name.kind()));
        }
        Discovery discovery = PluginSources.find(source, chosen.keySet(), problems);
        List<DiscoveredPlugin> found = new ArrayList<>();
        for (Map.Entry<PluginName, ConfigEntry> choice : chosen.entrySet()) {
            Optional<DiscoveredPlugin> candidate = discovery.candidate(choice.getKey());
            if (candidate.isEmpty()) {
                reportMissing(choice.getKey(), choice.getValue(), selection, discovery);
            } else if (!found.contains(candidate.get())) {
                found.add(candidate.get());
            }
        }
        attribution.know(found);
        Map<DiscoveredPlugin, Object> instances = new LinkedHashMap<>();
        LifecycleStalls.during("start", attribution, thread -> 0, surroundings.serverName(), () -> {
            Map<DiscoveredPlugin, List<Setting>> settings = Plugins.declared(found, problems);
            if (loadsAllKinds()) {
                checkKeys(settings, discovery.installed());
                List<PluginName> names = new ArrayList<>();
                for (DiscoveredPlugin each : found) {
                    names.add(each.name());
                }
                PortConflicts.check(config, names, problems);
            }
            instances.putAll(createAll(settings));
            SchemeNames.check(instances, problems);
        });
        return new Plugins(
                instances,
                Plugins.installed(discovery),
                metrics,
                readiness,
                attribution,
                surroundings.serverName(),
                new LoadedPlugins(Set.copyOf(chosen.keySet()), discovery, source),
                List.copyOf(resolvedSettings),
                storages.remote());
    }

    /** Returns whether all kinds are loaded, as for a server. A tool may load only some. */
    private boolean loadsAllKinds() {
        return kinds.size() == PluginKind.values().length;
    }

    /**
     * Returns an exception that lists all errors. If the only error is that a plugin rejected its settings, the
     * plugin's exception is attached as the cause, because the underlying failure may not be a configuration error.
     */
    StartException refusal(List<String> errors) {
        StartException refusal = new StartException(errors);
        if (errors.size() == 1 && lastRejection != null) {
            refusal.initCause(lastRejection);
        }
        return refusal;
    }

    private void reportMissing(PluginName name, ConfigEntry entry, Selection selection, Discovery discovery) {
        if (discovery.isBroken(name)) {
            return;
        }
        Optional<String> loss = selection.consequenceIfMissing(name);
        boolean byDefault = entry.origin() instanceof Origin.Default;
        // The server can run without an optional plugin.
        if (loss.isPresent()) {
            if (!byDefault) {
                problems.add(Problem.warning(
                        entry,
                        "there is no plugin " + name + ", " + loss.get() + ". " + discovery.wayToInstall() + "."));
            }
            return;
        }
        String which = entry.value().equals(name.id()) ? "no such plugin." : "there is no plugin " + name + ".";
        String alternative = byDefault ? " or set " + entry.key() + "." : " or change the line.";
        problems.add(Problem.error(
                entry,
                which + " Installed for " + name.kind().word() + ": " + discovery.installedFor(name.kind()) + ". "
                        + discovery.wayToInstall() + alternative));
    }

    private void checkKeys(Map<DiscoveredPlugin, List<Setting>> settings, Set<PluginName> installed) {
        Map<PluginName, List<Setting>> byName = new LinkedHashMap<>();
        for (Map.Entry<DiscoveredPlugin, List<Setting>> entry : settings.entrySet()) {
            byName.put(entry.getKey().name(), entry.getValue());
        }
        SettingKeys.check(config, byName, installed, problems);
        problems.addAll(config.unusedKeys(aliases(settings)));
    }

    static Set<String> aliases(Map<DiscoveredPlugin, List<Setting>> settings) {
        Set<String> aliases = new TreeSet<>();
        for (List<Setting> declared : settings.values()) {
            for (Setting setting : declared) {
                aliases.addAll(setting.aliases());
            }
        }
        return aliases;
    }

    /** Returns whether a plugin's error concerns an entry that the configuration has already rejected. */
    private boolean isAlreadyRejected(Problem rejection) {
        List<Problem> errors =
                config.problems().stream().filter(Problem::isError).toList();
        String myid = config.myidFile().toString();
        if (rejection.namesFile(myid) && errors.stream().anyMatch(error -> error.namesFile(myid))) {
            return true;
        }
        return config.entries().stream()
                .filter(rejection::isAbout)
                .anyMatch(entry -> errors.stream().anyMatch(error -> error.isAbout(entry)));
    }

    private Map<DiscoveredPlugin, Object> createAll(Map<DiscoveredPlugin, List<Setting>> settings) {
        Map<DiscoveredPlugin, Object> instances = new LinkedHashMap<>();
        SplittableRandom random = new SplittableRandom(surroundings.randomSeed());
        settings.forEach((candidate, declared) -> {
            PluginSettings values = new PluginSettings(candidate, declared, config, problems);
            resolvedSettings.add(values);
            boolean isStorage = candidate.name().kind() == PluginKind.STORAGE;
            if (isStorage && !storages.isReadyFor(candidate.name().id())) {
                return;
            }
            try {
                Object instance = create(candidate, values, random.split());
                if (isStorage) {
                    // The server uses only the outermost layer.
                    instances.keySet().removeIf(inner -> inner.name().kind() == PluginKind.STORAGE);
                    storages.push((Storage) instance);
                }
                boolean reloadable =
                        candidate.provider() instanceof IdentityGrantProvider provider && provider.reloadable();
                instances.put(
                        candidate,
                        reloadable ? makeReloadable(candidate, declared, values, (IdentityGrant) instance) : instance);
            } catch (SettingException invalid) {
                Problem rejection = Problem.error(String.valueOf(invalid.getMessage()));
                if (!isAlreadyRejected(rejection)) {
                    lastRejection = invalid;
                    problems.add(rejection);
                }
            } catch (RuntimeException | Error broken) {
                LOG.debug("Plugin {} failed", candidate.name(), broken);
                problems.add(Problem.error(
                        candidate.place() + ": the plugin " + candidate.name() + " cannot be created: " + broken));
            }
        });
        return instances;
    }

    private ReloadableGrant makeReloadable(
            DiscoveredPlugin plugin, List<Setting> declared, PluginSettings values, IdentityGrant first) {
        if (first instanceof Lifecycle) {
            throw new IllegalStateException("a reloadable grant must not implement Lifecycle");
        }
        if (metrics.isPublisher(plugin.name()) || readiness.includes(plugin.name())) {
            // They would keep describing the first instance after a reload.
            throw new IllegalStateException("a reloadable grant must not publish metrics or readiness checks");
        }
        return new ReloadableGrant(first, key -> values.reads(declared, key), changed -> {
            PluginSettings settings = values.reloaded(declared, changed);
            return (IdentityGrant) new PluginAssembler(changed, surroundings, kinds)
                    .create(plugin, settings, new SplittableRandom(surroundings.randomSeed()));
        });
    }

    private Path directory(PluginName plugin, Path configured) {
        return plugin.kind() == PluginKind.STORAGE ? storages.directory(plugin.id(), configured) : configured;
    }

    private Object create(DiscoveredPlugin candidate, PluginSettings values, RandomGenerator random) {
        ContextLoader context = ContextLoader.of(candidate.provider());
        BiFunction<PluginMetrics, ReadinessChecks, PluginContext> environments =
                (metrics, checks) -> new ServerPluginContext(
                        values,
                        surroundings.clock(),
                        random,
                        surroundings.serverName(),
                        directory(candidate.name(), config.dataDir()),
                        directory(candidate.name(), config.dataLogDir()),
                        candidate.name().kind() == PluginKind.STORAGE
                                && storages.hasFlatLayout(candidate.name().id()),
                        context.loader(),
                        candidate.name(),
                        metrics,
                        checks,
                        config);
        PluginContext environment = environments.apply(metrics, readiness);
        return context.make(() -> Objects.requireNonNull(
                candidate.provider() instanceof StorageProvider storage
                        ? storages.create(
                                storage,
                                environment,
                                () -> environments.apply(new PluginMetrics(), new ReadinessChecks()))
                        : candidate.provider().create(environment),
                "create returned null"));
    }
}
