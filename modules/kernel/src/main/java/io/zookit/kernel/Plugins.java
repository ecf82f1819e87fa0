package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Origin;
import io.zookit.config.Problem;
import io.zookit.spi.Lifecycle;
import io.zookit.spi.PluginKind;
import io.zookit.spi.Setting;
import io.zookit.spi.SettingException;
import io.zookit.spi.auth.AuthScheme;
import io.zookit.spi.auth.IdentityGrant;
import io.zookit.spi.consensus.Consensus;
import io.zookit.spi.metrics.MetricsExporter;
import io.zookit.spi.metrics.PluginPages;
import io.zookit.spi.metrics.WatchedServer;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.storage.Storage;
import io.zookit.spi.transport.Transport;
import io.zookit.spi.transport.TransportException;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The plugins of one server: chosen, configured and made, but not started. They are used by the thread that starts the server,
 * which starts them in the order authentication ({@link #startAuthentication}), storage, sessions, consensus, transport and closes them
 * in reverse ({@link ClosingStack}).
 */
public final class Plugins {
    private static final Logger LOG = LoggerFactory.getLogger(Plugins.class);

    private final Map<Candidate, Object> products;
    private final List<InstalledPlugin> installed;
    private final PluginNumbers numbers;
    private final PluginBlame blame;
    private final String serverName;

    Plugins(
            Map<Candidate, Object> products,
            List<InstalledPlugin> installed,
            PluginNumbers numbers,
            PluginBlame blame,
            String serverName) {
        this.products = products;
        this.installed = installed;
        this.numbers = numbers;
        this.blame = blame;
        this.serverName = serverName;
    }

    /**
     * Finds, configures and makes the plugins a configuration chooses. Warnings and notes about the configuration are logged here.
     *
     * @throws StartException when anything is wrong with the configuration or with a plugin that is needed; it holds all of it
     */
    public static Plugins load(Config config, PluginSource source, Surroundings surroundings) {
        return load(config, source, surroundings, EnumSet.allOf(PluginKind.class));
    }

    /**
     * Finds, configures and makes the storage a configuration chooses, and nothing else: for tools that work on stored data while
     * no server runs.
     *
     * @throws StartException when anything is wrong with the configuration or with the storage plugin
     */
    public static Storage loadStorage(Config config, PluginSource source, Surroundings surroundings) {
        return load(config, source, surroundings, EnumSet.of(PluginKind.STORAGE))
                .storage();
    }

    /**
     * Does all that {@link #load} does, for what it finds out.
     *
     * @return everything wrong or remarkable about the configuration and the plugins it chooses
     */
    public static List<Problem> check(Config config, PluginSource source, Surroundings surroundings) {
        return check(config, source, surroundings, plugins -> List.of());
    }

    /**
     * Like {@link #check(Config, PluginSource, Surroundings)}, with additional checks.
     *
     * @param further called with the created plugins, but only if no error was found
     */
    public static List<Problem> check(
            Config config, PluginSource source, Surroundings surroundings, Function<Plugins, List<Problem>> further) {
        Assembly assembly = new Assembly(config, surroundings, EnumSet.allOf(PluginKind.class));
        Plugins plugins = assembly.assemble(source);
        if (config.secureClientPort().isPresent()) {
            plugins.all(Transport.class).forEach(transport -> checkSecure(transport, assembly.problems()));
        }
        if (Problem.errorsOf(assembly.problems()).isEmpty()) {
            assembly.problems().addAll(further.apply(plugins));
        }
        return List.copyOf(assembly.problems());
    }

    /**
     * Returns the values in effect for the server and its chosen plugins, each with its origin. Secrets are included: display the values
     * with {@link ConfigEntry#shownValue}. Problems are left to {@link #check}.
     */
    public static List<ConfigEntry> effectiveSettings(Config config, PluginSource source) {
        List<Problem> reportedByCheck = new ArrayList<>();
        Set<PluginName> chosen = Selection.of(config, reportedByCheck).chosen().keySet();
        Discovery discovery = Discovery.find(source, chosen, reportedByCheck);
        List<Candidate> found = chosen.stream()
                .flatMap(name -> discovery.candidate(name).stream())
                .toList();
        Map<String, ConfigEntry> byKey = new LinkedHashMap<>();
        config.effectiveEntries().forEach(entry -> byKey.put(entry.key(), entry));
        for (PluginKind kind : PluginKind.values()) {
            String key = "plugin." + kind.word();
            String ids = found.stream()
                    .filter(candidate -> candidate.name().kind() == kind)
                    .map(candidate -> candidate.name().id())
                    .collect(Collectors.joining(","));
            Origin origin = config.entry(key).map(ConfigEntry::origin).orElse(new Origin.Default());
            byKey.put(key, new ConfigEntry(key, ids, origin));
        }
        declared(found, reportedByCheck).forEach((candidate, settings) -> new PluginSettings(
                        candidate.name(), settings, config, reportedByCheck)
                .effective(settings)
                .forEach(entry -> byKey.putIfAbsent(entry.key(), entry)));
        return List.copyOf(byKey.values());
    }

    private static void checkSecure(Transport transport, List<Problem> problems) {
        try {
            transport.prepareSecure();
        } catch (SettingException | TransportException refused) {
            problems.add(Problem.error(String.valueOf(refused.getMessage())));
        }
    }

    private static Plugins load(Config config, PluginSource source, Surroundings surroundings, Set<PluginKind> kinds) {
        Assembly assembly = new Assembly(config, surroundings, kinds);
        Plugins plugins = assembly.assemble(source);
        for (Problem problem : assembly.problems()) {
            switch (problem.severity()) {
                case ERROR -> {}
                case WARNING -> LOG.warn("{}", problem.message());
                case NOTE -> LOG.info("{}", problem.message());
            }
        }
        List<String> errors = Problem.errorsOf(assembly.problems());
        if (!errors.isEmpty()) {
            throw assembly.refusal(errors);
        }
        for (InstalledPlugin plugin : plugins.installed) {
            if (plugin.chosen()) {
                LOG.info("{} {}: {} in {}", plugin.kind().word(), plugin.id(), plugin.module(), plugin.place());
            }
        }
        return plugins;
    }

    /**
     * Lists all plugins there are, which runs code of each of them. What is wrong with one is logged and does not hide the others.
     *
     * @return sorted by kind and id
     */
    public static List<InstalledPlugin> list(Config config, PluginSource source) {
        List<Problem> problems = new ArrayList<>();
        Set<PluginName> chosen = Selection.of(config, problems).chosen().keySet();
        Discovery discovery = Discovery.findAll(source, chosen, problems);
        problems.forEach(problem -> LOG.warn("{}", problem.message()));
        return installed(discovery, chosen);
    }

    /**
     * Lists what can be set of all plugins there are, which runs code of each of them. What is wrong with one is logged, and it is left out.
     *
     * @return sorted by kind and id
     */
    public static List<DeclaredSettings> settings(Config config, PluginSource source) {
        List<Problem> problems = new ArrayList<>();
        Set<PluginName> chosen = Selection.of(config, problems).chosen().keySet();
        Discovery discovery = Discovery.findAll(source, chosen, problems);
        List<DeclaredSettings> settings = new ArrayList<>();
        declared(discovery.candidates(), problems)
                .forEach((candidate, declared) -> settings.add(new DeclaredSettings(
                        candidate.name().kind(), candidate.name().id(), declared)));
        problems.forEach(problem -> LOG.warn("{}", problem.message()));
        settings.sort(Comparator.comparing(DeclaredSettings::kind).thenComparing(DeclaredSettings::id));
        return settings;
    }

    static Map<Candidate, List<Setting>> declared(Collection<Candidate> found, List<Problem> problems) {
        Map<Candidate, List<Setting>> settings = new LinkedHashMap<>();
        for (Candidate candidate : found) {
            try {
                settings.put(
                        candidate,
                        List.copyOf(ContextLoader.of(candidate.provider()).call(candidate.provider()::settings)));
            } catch (RuntimeException | Error broken) {
                problems.add(Problem.error(candidate.place() + ": the plugin " + candidate.name()
                        + " cannot be asked for its settings: " + broken));
            }
        }
        return settings;
    }

    static List<InstalledPlugin> installed(Discovery discovery, Set<PluginName> chosen) {
        List<InstalledPlugin> installed = new ArrayList<>();
        for (Candidate each : discovery.candidates()) {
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

    /** The one transport. */
    public Transport transport() {
        return only(PluginKind.TRANSPORT, Transport.class);
    }

    /** The one consensus. */
    public Consensus consensus() {
        return only(PluginKind.CONSENSUS, Consensus.class);
    }

    /** The one storage. */
    public Storage storage() {
        return only(PluginKind.STORAGE, Storage.class);
    }

    /** The one session expiry. */
    public SessionExpiry sessionExpiry() {
        return only(PluginKind.SESSION, SessionExpiry.class);
    }

    /** The authentication schemes, in the order of asking. */
    public List<AuthScheme> authSchemes() {
        return all(AuthScheme.class);
    }

    /** The identity grants, in the order in which they stand in the configuration. */
    public List<IdentityGrant> grants() {
        return all(IdentityGrant.class);
    }

    /**
     * Starts the authentication schemes and grants that have a life of their own ({@link Lifecycle}), in the order of the configuration.
     *
     * @param running gets what closes them
     * @throws StartException when one cannot start; says why
     */
    public void startAuthentication(ClosingStack running) {
        Map<Candidate, Lifecycle> lives = new LinkedHashMap<>();
        products.forEach((plugin, product) -> {
            Object own = product instanceof EnteredScheme entered ? entered.given() : product;
            if (plugin.name().kind() == PluginKind.AUTH && own instanceof Lifecycle living) {
                lives.put(plugin, living);
            }
        });
        // Where one cannot start, those after it are closed too, as their contract says.
        lives.forEach((plugin, living) -> Lives.closeWith(plugin, living, running, calls()));
        lives.forEach(Lives::start);
    }

    /**
     * Starts the metrics plugins, in the order of the configuration. One that cannot start is left out with a line in the log: a server
     * does not depend on being watched.
     *
     * @param running gets what closes them
     */
    public void startMetrics(WatchedServer server, ClosingStack running) {
        products.forEach((plugin, product) -> {
            if (product instanceof MetricsExporter exporter) {
                Lives.startWatching(plugin, () -> exporter.start(server), exporter::close, running, calls());
            }
        });
    }

    private PatientCalls calls() {
        return new PatientCalls(new NamedThreads(serverName, "plugin-life"), PluginWatch.PATIENCE_MILLIS, LOG::warn);
    }

    /**
     * The plugin in which a failure began, with the place where it is installed; empty when none of them is to blame. Where a plugin has
     * answered {@code null}, the failure began in the server.
     */
    public Optional<String> blamedFor(Throwable failure) {
        return blame.of(failure);
    }

    /** The plugin that a thread is in at the moment, with the place where it is installed and its last call; empty when it is in none. */
    public Optional<String> holding(Thread thread) {
        return blame.holding(thread.getStackTrace());
    }

    /**
     * Does a part of the server's work, and has the log name the plugin that keeps it waiting for long.
     *
     * @param what it is: {@code start}, {@code stop}
     */
    public void watch(String what, Runnable work) {
        PluginWatch.during(what, blame, serverName, work);
    }

    /** The pages that plugins have for the port of another one, in the order of the configuration. Called once. */
    public List<PluginPages> pages() {
        List<PluginPages> pages = new ArrayList<>();
        products.forEach((plugin, product) -> {
            if (product instanceof MetricsExporter exporter) {
                AtomicReference<@Nullable PluginPages> found = new AtomicReference<>();
                calls().call(plugin, "pages", () -> EnteredPages.of(plugin, exporter)
                        .ifPresent(found::set));
                PluginPages own = found.get();
                if (own != null) {
                    pages.add(own);
                }
            }
        });
        return List.copyOf(pages);
    }

    /** What plugins measure, by the names of metrics; several may know of one. Any thread. */
    public Map<String, List<Double>> numbers() {
        return numbers.now();
    }

    /** The plugins that were looked at, sorted by kind and id: the chosen ones and those whose code had to run to tell. */
    public List<InstalledPlugin> installed() {
        return installed;
    }

    private <T> T only(PluginKind kind, Class<T> type) {
        for (Map.Entry<Candidate, Object> product : products.entrySet()) {
            if (product.getKey().name().kind() == kind) {
                return type.cast(product.getValue());
            }
        }
        throw new NoSuchElementException("no " + kind.word());
    }

    private <T> List<T> all(Class<T> type) {
        List<T> all = new ArrayList<>();
        for (Object product : products.values()) {
            if (type.isInstance(product)) {
                all.add(type.cast(product));
            }
        }
        return List.copyOf(all);
    }
}
