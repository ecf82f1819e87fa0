package io.zookit.session.buckets;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import java.util.List;

/** Provides {@link BucketExpiry} under the id {@code buckets}. */
public final class BucketExpiryProvider implements SessionExpiryProvider {
    private static final Setting INTERVAL = Setting.standard("interval", "tickTime");

    /** Creates the provider. Called by the service loader. */
    public BucketExpiryProvider() {}

    @Override
    public String id() {
        return "buckets";
    }

    @Override
    public List<Setting> settings() {
        return List.of(INTERVAL);
    }

    @Override
    public SessionExpiry create(PluginContext context) {
        return new BucketExpiry((int) context.settings().number(INTERVAL.name(), 1, Integer.MAX_VALUE));
    }
}
