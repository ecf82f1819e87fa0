package io.zookit.kernel;

import io.zookit.config.Config;
import io.zookit.model.Id;
import io.zookit.spi.auth.IdentityGrant;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Delegates to a plugin's grant, which a reload replaces. Thread-safe. */
final class ReloadableGrant implements IdentityGrant {
    private final Predicate<String> keys;
    private final Function<Config, IdentityGrant> factory;
    private volatile IdentityGrant current;

    /**
     * @param keys selects the configuration keys that the plugin reads
     * @param factory creates the grant for another configuration
     */
    ReloadableGrant(IdentityGrant first, Predicate<String> keys, Function<Config, IdentityGrant> factory) {
        this.current = first;
        this.keys = keys;
        this.factory = factory;
    }

    @Override
    public List<Id> grant(List<Id> identities) {
        return current.grant(identities);
    }

    boolean reads(String key) {
        return keys.test(key);
    }

    /** Creates the grant for a configuration, and returns the action that puts it into effect. */
    Runnable prepare(Config config) {
        IdentityGrant next = factory.apply(config);
        return () -> current = next;
    }
}
