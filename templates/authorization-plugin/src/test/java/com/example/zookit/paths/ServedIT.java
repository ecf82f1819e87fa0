package com.example.zookit.paths;

import io.zookit.tck.ServedPluginContract;
import java.nio.file.Path;

/** Runs the built plugin in a real server. */
class ServedIT extends ServedPluginContract {
    @Override
    protected Path pluginDirectory() {
        return Path.of("target", "plugin");
    }
}
