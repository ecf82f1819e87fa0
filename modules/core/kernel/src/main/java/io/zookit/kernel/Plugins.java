package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.kernel.diagnostics.PluginMetrics;
import io.zookit.kernel.diagnostics.ReadinessChecks;
import io.zookit.kernel.diagnostics.StackAttribution;
import io.zookit.kernel.diagnostics.TimeLimitedCalls;
import io.zookit.kernel.isolation.ContextLoader;
import io.zookit.kernel.isolation.IsolatedAuthorizer;
import io.zookit.kernel.isolation.IsolatedPages;
import io.zookit.kernel.isolation.IsolatedScheme;
import io.zookit.kernel.loading.DiscoveredPlugin;
import io.zookit.kernel.loading.Discovery;
import io.zookit.kernel.loading.PluginName;
import io.zookit.kernel.settings.PluginSettings;
import io.zookit.kernel.settings.Selection;
import io.zookit.kernel.stall.StallWatchdog;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.StatusFact;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.authorization.Authorizer;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.management.ManagementPlugin;
import io.zookit.spi.metrics.Metric;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.protocol.ProtocolExtension;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
import io.zookit.storagehost.StorageSelection;
import io.zookit.storagehost.guard.GuardedStorage;
import io.zookit.storagehost.remote.RemoteStorage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The plugins of one server: selected, configured and created, but not started. The startup thread starts them in this
 * order: metrics and management, authentication ({@link #startAuthentication}), storage, consensus and transport. It
 * also registers them with a {@link ClosingStack} for shutdown.
 */
public final class Plugins {
    private static final Logger LOG = LoggerFactory.getLogger(Plugins.class);

    private final Map<DiscoveredPlugin, Object> instances;
    private final List<InstalledPlugin> installed;
    private final PluginMetrics metrics;
    private final ReadinessChecks readiness;
    private final StackAttribution attribution;
    private final String serverName;
    private final PluginSource loaded;
    private final List<PluginSettings> settings;
    private final Optional<RemoteStorage> remoteStorage;

    Plugins(
            Map<DiscoveredPlugin, Object> instances,
            List<InstalledPlugin> installed,
            PluginMetrics metrics,
            ReadinessChecks readiness,
            StackAttribution attribution,
            String serverName,
            PluginSource loaded,
            List<PluginSettings> settings,
            Optional<RemoteStorage> remoteStorage) {
        this.remoteStorage = remoteStorage;
        this.settings = settings;
        this.loaded = loaded;
        this.instances = instances;
        this.installed = installed;
        this.metrics = metrics;
        this.readiness = readiness;
        this.attribution = attribution;
        this.serverName = serverName;
    }

    /**
     * Discovers, configures and creates the plugins that a configuration selects. Logs the warnings and notes about the
     * configuration.
     *
     * @throws StartException if the configuration or a required plugin is invalid; the exception lists all errors
     */
    public static Plugins load(Config config, PluginSource source, Surroundings surroundings) {
        // A missing id is an error only for the server, and for a plugin that needs it.
        Config identified = config.withServerId();
        Config effective = identified.serverId().isPresent() ? identified : config;
        return load(effective, source, surroundings, EnumSet.allOf(PluginKind.class));
    }

    /**
     * Discovers, configures and creates only the selected storage. Intended for tools that access stored data while no
     * server is running.
     *
     * @throws StartException if the configuration or the storage plugin is invalid
     */
    public static Storage loadStorage(Config config, PluginSource source, Surroundings surroundings) {
        return ofStorage(config, source, surroundings).storage();
    }

    /** Like {@link #loadStorage}, for a caller that also needs the {@link #remoteStorage}. */
    public static Plugins ofStorage(Config config, PluginSource source, Surroundings surroundings) {
        return load(config, source, surroundings, EnumSet.of(PluginKind.STORAGE));
    }

    /** Returns the innermost layer of the storage, if that keeps its data in a database. */
    public Optional<RemoteStorage> remoteStorage() {
        return remoteStorage;
    }

    /**
     * Discovers, configures and creates only the transport and the metrics plugins, for a process without data.
     *
     * @throws StartException if the configuration or one of these plugins is invalid
     */
    public static Plugins loadTransportAndMetrics(Config config, PluginSource source, Surroundings surroundings) {
        return load(config, source, surroundings, EnumSet.of(PluginKind.TRANSPORT, PluginKind.METRICS));
    }

    /**
     * Performs the same steps as {@link #load}, but only to collect problems.
     *
     * @return all errors, warnings and notes about the configuration and the selected plugins
     */
    public static List<Problem> check(Config config, PluginSource source, Surroundings surroundings) {
        return check(config, source, surroundings, plugins -> List.of());
    }

    /**
     * Like {@link #check(Config, PluginSource, Surroundings)}, with additional checks.
     *
     * @param checks called with the created plugins, but only if no error was found
     */
    public static List<Problem> check(
            Config config, PluginSource source, Surroundings surroundings, Function<Plugins, List<Problem>> checks) {
        PluginAssembler assembler =
                new PluginAssembler(config.withServerId(), surroundings, EnumSet.allOf(PluginKind.class));
        Plugins plugins = assembler.assemble(source);
        if (config.secureClientPort().isPresent()) {
            plugins.all(Transport.class).forEach(transport -> checkSecure(transport, assembler.problems()));
        }
        if (Problem.errorsOf(assembler.problems()).isEmpty()) {
            assembler.problems().addAll(checks.apply(plugins));
        }
        return List.copyOf(assembler.problems());
    }

    /**
     * Returns the values in effect for the server and its chosen plugins, each with its origin. Secrets are included: display the values
     * with {@link ConfigEntry#shownValue(boolean)} and {@link #publicKeys}. Problems are left to {@link #check}.
     */
    public static List<ConfigEntry> effectiveSettings(Config config, PluginSource source) {
        List<Problem> reportedByCheck = new ArrayList<>();
        List<DiscoveredPlugin> found = selected(config, source, reportedByCheck);
        Map<String, ConfigEntry> byKey = new LinkedHashMap<>();
        config.effectiveEntries().forEach(entry -> byKey.put(entry.key(), entry));
        for (PluginKind kind : PluginKind.values()) {
            String key = "plugin." + kind.word();
            String ids = found.stream()
                    .filter(candidate -> candidate.name().kind() == kind)
                    .map(candidate -> candidate.name().id())
                    .collect(Collectors.joining(","));
            Origin origin = config.entry(key).map(ConfigEntry::origin).orElse(new Origin.Default());
            byKey.put(
                    key,
                    new ConfigEntry(key, kind == PluginKind.STORAGE ? StorageSelection.name(config) : ids, origin));
        }
        declared(found, reportedByCheck)
                .forEach((candidate, settings) -> new PluginSettings(candidate, settings, config, reportedByCheck)
                        .effective(settings)
                        .forEach(entry -> byKey.putIfAbsent(entry.key(), entry)));
        return List.copyOf(byKey.values());
    }

    /** Returns a thread-safe test for the keys that the selected plugins have declared public. Problems are left to {@link #check}. */
    public static Predicate<String> publicKeys(Config config, PluginSource source) {
        List<Problem> reportedByCheck = new ArrayList<>();
        List<PluginSettings> all = new ArrayList<>();
        declared(selected(config, source, reportedByCheck), reportedByCheck)
                .forEach((plugin, settings) -> all.add(new PluginSettings(plugin, settings, config, reportedByCheck)));
        return key -> all.stream().anyMatch(settings -> settings.isPublicKey(key));
    }

    private static List<DiscoveredPlugin> selected(Config config, PluginSource source, List<Problem> problems) {
        Discovery discovery = PluginSources.find(
                source, Selection.of(config, problems).chosen().keySet(), problems);
        return discovery.selected().stream()
                .flatMap(name -> discovery.candidate(name).stream())
                .toList();
    }

    private static void checkSecure(Transport transport, List<Problem> problems) {
        try {
            transport.prepareSecure();
        } catch (SettingException | TransportException refused) {
            problems.add(Problem.error(String.valueOf(refused.getMessage())));
        }
    }

    private static Plugins load(Config config, PluginSource source, Surroundings surroundings, Set<PluginKind> kinds) {
        PluginAssembler assembler = new PluginAssembler(config, surroundings, kinds);
        Plugins plugins = assembler.assemble(source);
        // The load that has produced this source has logged the same lines.
        boolean isRepeated = source instanceof LoadedPlugins;
        for (Problem problem : isRepeated ? List.<Problem>of() : assembler.problems()) {
            switch (problem.severity()) {
                case ERROR -> {}
                case WARNING -> LOG.warn("{}", problem.message());
                case NOTE -> LOG.info("{}", problem.message());
            }
        }
        List<String> errors = Problem.errorsOf(assembler.problems());
        if (!errors.isEmpty()) {
            throw assembler.refusal(errors);
        }
        for (InstalledPlugin plugin : plugins.installed) {
            if (plugin.chosen() && !isRepeated) {
                LOG.info(
                        "Using plugin {} {}: {} in {}",
                        plugin.kind().word(),
                        plugin.id(),
                        plugin.module(),
                        plugin.place());
            }
        }
        return plugins;
    }

    /**
     * Lists all installed plugins, which runs code from each of them. A defective plugin is logged and does not hide
     * the others.
     *
     * @return the plugins, sorted by kind and id
     */
    public static List<InstalledPlugin> list(Config config, PluginSource source) {
        List<Problem> problems = new ArrayList<>();
        Set<PluginName> chosen = Selection.of(config, problems).chosen().keySet();
        Discovery discovery = PluginSources.findAll(source, chosen, problems);
        problems.forEach(problem -> LOG.warn("{}", problem.message()));
        return installed(discovery);
    }

    /**
     * Lists the settings of all installed plugins, which runs code from each of them. A defective plugin is logged and
     * skipped.
     *
     * @return the settings of each plugin, sorted by kind and id
     */
    public static List<DeclaredSettings> settings(Config config, PluginSource source) {
        List<Problem> problems = new ArrayList<>();
        Set<PluginName> chosen = Selection.of(config, problems).chosen().keySet();
        Discovery discovery = PluginSources.findAll(source, chosen, problems);
        List<DeclaredSettings> settings = new ArrayList<>();
        declared(discovery.candidates(), problems)
                .forEach((candidate, declared) -> settings.add(new DeclaredSettings(
                        candidate.name().kind(), candidate.name().id(), declared)));
        problems.forEach(problem -> LOG.warn("{}", problem.message()));
        settings.sort(Comparator.comparing(DeclaredSettings::kind).thenComparing(DeclaredSettings::id));
        return settings;
    }

    static Map<DiscoveredPlugin, List<Setting>> declared(Collection<DiscoveredPlugin> found, List<Problem> problems) {
        Map<DiscoveredPlugin, List<Setting>> settings = new LinkedHashMap<>();
        for (DiscoveredPlugin candidate : found) {
            try {
                settings.put(
                        candidate,
                        DeclaredSettings.resolve(
                                ContextLoader.of(candidate.provider()).call(candidate.provider()::settings)));
            } catch (RuntimeException | Error broken) {
                problems.add(Problem.error(candidate.place() + ": the plugin " + candidate.name()
                        + " failed to return its settings: " + broken));
            }
        }
        return settings;
    }

    static List<InstalledPlugin> installed(Discovery discovery) {
        Set<PluginName> chosen = discovery.selected();
        List<InstalledPlugin> installed = new ArrayList<>();
        for (DiscoveredPlugin each : discovery.candidates()) {
            installed.add(new InstalledPlugin(
                    each.name().kind(), each.name().id(), each.module(), each.place(), chosen.contains(each.name())));
        }
        installed.sort(Plugins::compare);
        return List.copyOf(installed);
    }

    private static int compare(InstalledPlugin one, InstalledPlugin other) {
        if (one.kind() != other.kind()) {
            return one.kind().compareTo(other.kind());
        }
        int byId = one.id().compareTo(other.id());
        return byId == 0 ? one.place().compareTo(other.place()) : byId;
    }

    /** Returns the selected transport. */
    public Transport transport() {
        return only(PluginKind.TRANSPORT, Transport.class);
    }

    /** Returns the selected consensus. */
    public Consensus consensus() {
        return only(PluginKind.CONSENSUS, Consensus.class);
    }

    /** Returns the selected storage. */
    public Storage storage() {
        return only(PluginKind.STORAGE, Storage.class);
    }

    /**
     * Creates an unopened storage to succeed one that has been closed. Its metrics and readiness checks replace those of the
     * earlier instance.
     *
     * @throws StartException if the storage plugin cannot be created
     */
    public Storage newStorage(Config config, Surroundings surroundings) {
        Plugins next = load(config, loaded, surroundings, EnumSet.of(PluginKind.STORAGE));
        metrics.replace(PluginKind.STORAGE, next.metrics);
        readiness.replace(PluginKind.STORAGE, next.readiness);
        return next.storage();
    }

    /** Returns the selected session expiry. */
    public SessionExpiry sessionExpiry() {
        return only(PluginKind.SESSION, SessionExpiry.class);
    }

    /** Returns the authentication schemes, in the order in which they are consulted. */
    public List<AuthScheme> authSchemes() {
        return all(AuthScheme.class);
    }

    /** Returns the protocol extensions, in configuration order. */
    public List<ProtocolExtension> protocolExtensions() {
        return all(ProtocolExtension.class);
    }

    /** Returns the identity grants, in configuration order. */
    public List<IdentityGrant> grants() {
        return all(IdentityGrant.class);
    }

    /** Returns the authorizers by id, in configuration order. */
    public Map<String, Authorizer> authorizers() {
        Map<String, Authorizer> byId = new LinkedHashMap<>();
        instances.forEach((plugin, instance) -> {
            if (plugin.name().kind() == PluginKind.AUTHORIZATION) {
                byId.put(
                        plugin.name().id(),
                        new IsolatedAuthorizer((Authorizer) instance, ContextLoader.of(plugin.provider())));
            }
        });
        return byId;
    }

    /** Returns a source that reuses the classes of these plugins, to {@linkplain #check check} a changed configuration. */
    public PluginSource loaded() {
        return loaded;
    }

    /** Like {@link #publicKeys}, for these plugins. Thread-safe. */
    public boolean isPublicKey(String key) {
        return settings.stream().anyMatch(each -> each.isPublicKey(key));
    }

    /** Returns the aliases of all settings of these plugins. */
    public Set<String> aliases() {
        List<Problem> reportedAtStartup = new ArrayList<>();
        return PluginAssembler.aliases(declared(instances.keySet(), reportedAtStartup));
    }

    /** Returns whether a configuration key is a setting of a plugin that can be reloaded. */
    public boolean isReloadable(String key) {
        return all(ReloadableGrant.class).stream().anyMatch(grant -> grant.reads(key));
    }

    /**
     * Creates the reloadable plugins for a changed configuration, without using them yet.
     *
     * @return the action that puts them into effect, which does not fail
     * @throws SettingException if a plugin rejects its settings
     */
    public Runnable prepareReload(Config config) {
        List<Runnable> replacements = all(ReloadableGrant.class).stream()
                .map(grant -> grant.prepare(config))
                .toList();
        return () -> replacements.forEach(Runnable::run);
    }

    /**
     * Starts the authentication schemes, grants and authorizers that implement {@link Lifecycle}, in configuration order.
     *
     * @param running receives the actions that close them
     * @throws StartException if one cannot start; the message gives the reason
     */
    public void startAuthentication(ClosingStack running) {
        Map<DiscoveredPlugin, Lifecycle> lifecycles = new LinkedHashMap<>();
        instances.forEach((plugin, instance) -> {
            Object inner = instance instanceof IsolatedScheme isolated ? isolated.given() : instance;
            PluginKind kind = plugin.name().kind();
            if ((kind == PluginKind.AUTH || kind == PluginKind.AUTHORIZATION) && inner instanceof Lifecycle lifecycle) {
                lifecycles.put(plugin, lifecycle);
            }
        });
        // Register every plugin for closing before starting any. The Lifecycle contract requires a plugin to be closed
        // even if another plugin's failure prevents it from starting.
        lifecycles.forEach(
                (plugin, lifecycle) -> PluginLifecycles.closeWith(plugin, lifecycle::close, running, calls()));
        lifecycles.forEach(PluginLifecycles::start);
    }

    /**
     * Starts the metrics and management plugins, in configuration order. A plugin that cannot start is logged and
     * skipped, because a monitoring failure must not stop the server.
     *
     * @param running receives the actions that close them
     */
    public void startMetrics(WatchedServer server, ClosingStack running) {
        instances.forEach((plugin, instance) -> {
            if (plugin.name().kind() == PluginKind.METRICS) {
                MetricsExporter exporter = (MetricsExporter) instance;
                PluginLifecycles.startOptional(
                        plugin, () -> exporter.start(new ExporterView(server)), exporter::close, running, calls());
            } else if (plugin.name().kind() == PluginKind.MANAGEMENT) {
                ManagementPlugin management = (ManagementPlugin) instance;
                PluginLifecycles.startOptional(
                        plugin, () -> management.start(server), management::close, running, calls());
            }
        });
    }

    private TimeLimitedCalls calls() {
        return new TimeLimitedCalls(
                new NamedThreads(serverName, "plugin-life"), StallWatchdog.THRESHOLD_MILLIS, LOG::warn);
    }

    /**
     * Returns the name and location of the plugin in which a failure originated, or empty if there is none. A failure
     * caused by a plugin returning {@code null} originates in server code and is not attributed to the plugin.
     */
    public Optional<String> blamedFor(Throwable failure) {
        return attribution.of(failure);
    }

    /**
     * Returns the name, location and innermost call of the plugin that a thread is currently executing, or empty if it
     * is not executing plugin code.
     */
    public Optional<String> holding(Thread thread) {
        return attribution.holding(thread.getStackTrace());
    }

    /**
     * Returns a number that changes while a thread makes progress within one long plugin call, such as reading a large
     * snapshot. Thread-safe.
     */
    public long progress(Thread thread) {
        for (Object instance : instances.values()) {
            if (instance instanceof GuardedStorage storage) {
                return storage.readProgress(thread);
            }
        }
        return 0;
    }

    /**
     * Runs a task on the calling thread and logs any plugin that blocks the task for a long time.
     *
     * @param what the activity for log messages: "start" or "stop"
     */
    public void watch(String what, Runnable work) {
        LifecycleStalls.during(what, attribution, this::progress, serverName, work);
    }

    /** Returns the pages that plugins offer on the administration port, in configuration order. Called once. */
    public List<PluginPages> pages() {
        List<PluginPages> pages = new ArrayList<>();
        instances.forEach((plugin, instance) -> {
            if (instance instanceof ManagementPlugin management) {
                pagesOf(plugin, management::pages).ifPresent(pages::add);
            }
        });
        return List.copyOf(pages);
    }

    private Optional<PluginPages> pagesOf(DiscoveredPlugin plugin, Supplier<Optional<PluginPages>> offered) {
        AtomicReference<@Nullable PluginPages> found = new AtomicReference<>();
        calls().call(
                        plugin,
                        "pages",
                        () -> IsolatedPages.of(plugin.name().toString(), ContextLoader.of(plugin.provider()), offered)
                                .ifPresent(found::set));
        return Optional.ofNullable(found.get());
    }

    /**
     * Returns the current values of the metrics that plugins have registered, by metric name. Several plugins may
     * contribute to one metric. Thread-safe.
     */
    public Map<String, List<Double>> numbers() {
        return metrics.now();
    }

    /** Returns the facts that the plugins add to the server's status. */
    public List<StatusFact> statusFacts() {
        return metrics.facts();
    }

    /** Returns the metrics that plugins define themselves. {@link #metrics} includes their values. Thread-safe. */
    public List<Metric> publishedMetrics() {
        return metrics.published();
    }

    /** Returns the current warnings of the plugins. Thread-safe. */
    public List<String> warnings() {
        return readiness.warnings();
    }

    /** Returns a sentence for each readiness check of a plugin that fails now. Thread-safe. */
    public List<String> readinessFailures() {
        return readiness.failures();
    }

    /**
     * Returns the plugins that were loaded, sorted by kind and id: the selected ones, and any whose code had to run to
     * determine their id.
     */
    public List<InstalledPlugin> installed() {
        return installed;
    }

    /** Returns the version of each selected plugin of a kind, by id. An unknown version is an empty string. */
    public Map<String, String> versions(PluginKind kind) {
        Map<String, String> versions = new TreeMap<>();
        settings.stream()
                .map(PluginSettings::owner)
                .filter(plugin -> plugin.name().kind() == kind)
                .forEach(plugin -> versions.put(plugin.name().id(), plugin.version()));
        return versions;
    }

    private <T> T only(PluginKind kind, Class<T> type) {
        for (Map.Entry<DiscoveredPlugin, Object> instance : instances.entrySet()) {
            if (instance.getKey().name().kind() == kind) {
                return type.cast(instance.getValue());
            }
        }
        throw new NoSuchElementException("no " + kind.word());
    }

    private <T> List<T> all(Class<T> type) {
        List<T> all = new ArrayList<>();
        for (Object instance : instances.values()) {
            if (type.isInstance(instance)) {
                all.add(type.cast(instance));
            }
        }
        return List.copyOf(all);
    }
}
