package com.example.zookit.patient;

import io.zookit.spi.PluginContext;
import io.zookit.spi.Setting;
import io.zookit.spi.session.SessionExpiry;
import io.zookit.spi.session.SessionExpiryProvider;
import java.util.List;

/** Registers the id {@code patient} for {@code plugin.session}, and one setting. */
public final class PatientExpiryProvider implements SessionExpiryProvider {
    private static final long DAY_MILLIS = 86_400_000;
    private static final Setting EXTRA = new Setting(
            "extraMillis", "0", "Milliseconds for which a session lives on after its timeout, from 0 to a day.");

    @Override
    public String id() {
        return "patient";
    }

    @Override
    public List<Setting> settings() {
        return List.of(EXTRA);
    }

    /** The server masks the value of any other setting in its output. */
    @Override
    public boolean isPublicSetting(String name) {
        return name.equals("extraMillis");
    }

    @Override
    public SessionExpiry create(PluginContext context) {
        return new PatientExpiry(context.settings().number(EXTRA.name(), 0, DAY_MILLIS));
    }
}
