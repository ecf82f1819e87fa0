package io.zookit.kernel;

import io.zookit.kernel.loading.Discovery;
import io.zookit.kernel.loading.PluginName;
import java.util.Set;

/**
 * A source whose plugins have already been loaded. Using it with the same selection loads no classes.
 *
 * @param origin the source to use for any other selection
 */
record LoadedPlugins(Set<PluginName> selection, Discovery discovery, PluginSource origin) implements PluginSource {}
