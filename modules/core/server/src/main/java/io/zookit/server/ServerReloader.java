package io.zookit.server;

import io.zookit.config.Config;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.NetworkKey;
import io.zookit.kernel.Plugins;
import io.zookit.model.ReloadReport;
import io.zookit.monitoring.RuntimeInfo;
import io.zookit.pipeline.Node;
import io.zookit.pipeline.NodeOptions;
import io.zookit.pipeline.member.peer.LowerDataLimit;
import io.zookit.pipeline.operator.ConfigReloader;
import io.zookit.spi.SettingException;
import io.zookit.spi.metrics.ServerBusyException;
import io.zookit.storagehost.StorageSelection;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reloads the configuration file of a running server. It validates the whole file as startup does, and then applies
 * either all changes of limits, reloadable plugins and authorization policies, or none. Thread-safe.
 */
final class ServerReloader implements ConfigReloader {
    private static final Logger LOG = LoggerFactory.getLogger(ServerReloader.class);

    private final AtomicReference<Config> running;
    private final Plugins plugins;
    private final Node node;
    private final RuntimeInfo runtime;

    /** @param running the configuration in effect, which only this class replaces */
    ServerReloader(AtomicReference<Config> running, Plugins plugins, Node node, RuntimeInfo runtime) {
        this.running = running;
        this.plugins = plugins;
        this.node = node;
        this.runtime = runtime;
    }

    @Override
    public synchronized ReloadReport reload(boolean dryRun, long sessionId) {
        ReloadReport report = validateAndApply(dryRun, sessionId);
        String requester = sessionId == 0 ? "the owner of the process" : "session 0x" + Long.toHexString(sessionId);
        if (!report.errors().isEmpty()) {
            LOG.warn("Reload requested by {} failed, and nothing was changed: {}", requester, report.errors());
        } else if (!dryRun) {
            LOG.info(
                    "Reload requested by {}: applied {}; a restart is needed for {}",
                    requester,
                    report.applied(),
                    report.needRestart());
        }
        return report;
    }

    private ReloadReport validateAndApply(boolean dryRun, long sessionId) {
        Config before = Objects.requireNonNull(running.get());
        Optional<Config> file = before.readAgain();
        if (file.isEmpty()) {
            return ReloadReport.failed("The server was not started with a configuration file.");
        }
        // A storage that the data has selected is no change of the file.
        Config read = before.entry(BasicKey.PLUGIN_STORAGE.key())
                .filter(entry -> !StorageSelection.isExplicit(before))
                .map(selected -> file.get().withDefaultPlugin("storage", selected.value()))
                .orElse(file.get());
        List<Problem> problems =
                StartupCheck.ofConfiguration(read, plugins.loaded()).problems();
        ConfigChanges changes = new ConfigChanges(before, read);
        List<String> errors = new ArrayList<>(Problem.errorsOf(problems));
        errors.addAll(changes.invalidLimits());
        PolicyReload policies = new PolicyReload(plugins.authorizers());
        errors.addAll(policies.errors());
        Set<String> aliases = plugins.aliases();
        List<String> unknown = changes.names(key -> Config.isUnknownKey(key, aliases));
        // A new unknown key may be a misspelled limit, which would otherwise return to its default.
        errors.addAll(changes.warningsAbout(unknown::contains, problems));
        List<String> warnings = problems.stream()
                .filter(problem -> problem.severity() == Problem.Severity.WARNING)
                .map(Problem::message)
                .filter(message -> !errors.contains(message))
                .collect(Collectors.toCollection(ArrayList::new));
        if (!errors.isEmpty()) {
            return new ReloadReport(errors, warnings, List.of(), List.of());
        }
        Predicate<String> isLimit = ConfigChanges::isReloadableLimit;
        Predicate<String> reloadable = isLimit.or(plugins::isReloadable);
        Config after = before.withKeysOf(read, reloadable);
        List<String> applied = new ArrayList<>(changes.withValues(isLimit));
        applied.addAll(changes.names(plugins::isReloadable));
        applied.addAll(policies.changed());
        Optional<LowerDataLimit> lower;
        try {
            Runnable replacePlugins = plugins.prepareReload(after);
            NodeOptions options = PipelineSettings.ofNode(after, runtime, plugins.consensus());
            lower = node.lowerDataLimit(options);
            if (!dryRun && !applied.isEmpty()) {
                node.reload(
                        options,
                        () -> {
                            replacePlugins.run();
                            policies.apply();
                        },
                        sessionId);
                running.set(after);
            }
            if (!dryRun) {
                node.nameServers(String.join("\n", changes.newServerEntries()));
            }
        } catch (SettingException | ServerBusyException refused) {
            return ReloadReport.failed(String.valueOf(refused.getMessage()));
        }
        Predicate<String> removedUnknown =
                key -> unknown.contains(key) && read.entry(key).isEmpty();
        List<String> needRestart =
                new ArrayList<>(changes.names(reloadable.or(removedUnknown).negate()));
        applied.removeAll(policies.failed());
        needRestart.addAll(policies.failed());
        if (lower.isPresent()) {
            warnings.add(lower.get().description());
        }
        // A connected voter may be the next to reload.
        if (lower.isPresent()
                && !lower.get().connected()
                && applied.removeAll(changes.withValues(NetworkKey.LIMITS_DATA_BYTES::matches))) {
            needRestart.add(NetworkKey.LIMITS_DATA_BYTES.key() + " on server "
                    + lower.get().serverId());
        }
        return new ReloadReport(List.of(), warnings, applied, needRestart);
    }
}
