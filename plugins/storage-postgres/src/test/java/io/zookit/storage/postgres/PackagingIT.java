package io.zookit.storage.postgres;

import io.zookit.tck.PluginPackagingContract;
import java.nio.file.Path;

/** Checks that the built directory is a valid plugin. */
class PackagingIT extends PluginPackagingContract {
    @Override
    protected Path pluginDirectory() {
        return Path.of("target", "plugin");
    }
}
