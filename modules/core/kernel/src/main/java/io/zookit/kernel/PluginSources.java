package io.zookit.kernel;

import io.zookit.config.Problem;
import io.zookit.kernel.loading.Discovery;
import io.zookit.kernel.loading.PluginName;
import io.zookit.kernel.loading.ProviderLoader;
import java.util.List;
import java.util.Set;

/** Discovers the plugins in a {@link PluginSource} by passing its directories or providers to a {@link Discovery}. */
final class PluginSources {
    private PluginSources() {}

    /** Discovers the selected plugins, loading as few others as possible. */
    static Discovery find(PluginSource source, Set<PluginName> wanted, List<Problem> problems) {
        if (source instanceof LoadedPlugins loaded && loaded.selection().containsAll(wanted)) {
            return loaded.discovery();
        }
        Discovery discovery = new Discovery(wanted, problems);
        add(source, discovery, problems);
        discovery.loadSelected();
        return discovery;
    }

    /** Discovers all plugins, which runs code from each of them. */
    static Discovery findAll(PluginSource source, Set<PluginName> wanted, List<Problem> problems) {
        Discovery discovery = new Discovery(wanted, problems);
        add(source, discovery, problems);
        discovery.loadAll();
        return discovery;
    }

    private static void add(PluginSource source, Discovery discovery, List<Problem> problems) {
        switch (source) {
            case PluginSource.Directories root -> discovery.addDirectories(root.root(), null, List.of());
            case ReadDirectories read -> discovery.addDirectories(read.root(), read.directories(), read.problems());
            case PluginSource.Services services ->
                discovery.addCandidates(ProviderLoader.ofApplication(services.loader(), problems));
            case PluginSource.LayerServices services ->
                discovery.addCandidates(ProviderLoader.ofApplication(services.layer(), problems));
            case PluginSource.Instances instances ->
                discovery.addCandidates(ProviderLoader.ofInstances(instances.providers(), problems));
            case LoadedPlugins loaded -> add(loaded.origin(), discovery, problems);
            case PluginSource.Several several -> {
                for (PluginSource each : several.sources()) {
                    add(each, discovery, problems);
                }
            }
        }
    }
}
