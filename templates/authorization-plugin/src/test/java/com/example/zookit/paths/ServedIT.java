package com.example.zookit.paths;

import io.zookit.tck.ServedPluginContract;
import java.nio.file.Path;
import java.util.Map;

/** Runs the built plugin in a real server. The contract's client is anonymous, so the policy allows everything. */
class ServedIT extends ServedPluginContract {
    @Override
    protected Path pluginDirectory() {
        return Path.of("target", "plugin");
    }

    @Override
    protected Map<String, String> configuration() {
        return Map.of(
                "authorization.paths.file",
                Path.of("src/test/resources/open-policy.txt").toAbsolutePath().toString());
    }
}
