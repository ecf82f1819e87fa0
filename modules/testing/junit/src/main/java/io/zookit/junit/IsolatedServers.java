package io.zookit.junit;

import io.zookit.config.Config;
import io.zookit.config.Origin;
import java.util.List;
import java.util.Map;

/**
 * Creates servers for {@code zookit-test-server}, which loads this module in its own class loader. The test server uses
 * reflection to call this class, {@link TestServer}, {@link Members} and {@link ZookitMember}. These four classes must
 * therefore not overload the called methods, and must not depend on JUnit.
 */
final class IsolatedServers {
    private IsolatedServers() {}

    /** Creates a standalone server without starting it. */
    static TestServer standalone(Map<String, String> settings, boolean onDisk, ClassLoader plugins) {
        TestServer server = new TestServer(
                withDefaults(settings, onDisk, new ServerDeclaration()),
                new TestPlugins(List.of(), plugins),
                TemporaryDirectory.create());
        server.readSystemProperties();
        return server;
    }

    /** Creates the members of an ensemble without starting them. */
    static Members ensemble(int count, Map<String, String> settings, boolean onDisk, ClassLoader plugins) {
        ServerDeclaration defaults = new ServerDeclaration();
        defaults.useEnsembleTimeouts();
        Members members = Members.make(
                new EnsembleNetwork(), count, withDefaults(settings, onDisk, defaults), List.of(), plugins);
        members.all().forEach(member -> member.server().readSystemProperties());
        return members;
    }

    /** Adds the test defaults for the keys that neither the settings nor the system properties define. */
    private static Map<String, String> withDefaults(
            Map<String, String> settings, boolean onDisk, ServerDeclaration defaults) {
        Config.Builder builder = Config.builder().systemProperties(Config.processProperties());
        settings.forEach(builder::set);
        Config given = builder.build();
        if (onDisk) {
            defaults.onDisk();
        }
        boolean unified = given.entry("client.portUnification")
                .filter(entry -> given.meaning(entry).equals("true"))
                .isPresent();
        if (unified || given.secureClientPort().isPresent()) {
            // The default transport has no TLS.
            defaults.set("plugin.transport", "netty");
        }
        Map<String, String> merged = defaults.settings();
        given.entries().stream()
                .filter(entry -> entry.origin() instanceof Origin.SystemProperty)
                .forEach(entry -> merged.remove(entry.key()));
        merged.putAll(settings);
        return merged;
    }
}
