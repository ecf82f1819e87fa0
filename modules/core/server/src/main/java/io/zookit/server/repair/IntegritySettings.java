package io.zookit.server.repair;

import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.ValueText;
import io.zookit.integrity.IntegrityOptions;
import io.zookit.storage.StorageSelection;

/** Reads the {@link IntegrityOptions} from a configuration. */
public final class IntegritySettings {
    private IntegritySettings() {}

    /** Returns the options for a server with the standard consensus of its mode. */
    public static IntegrityOptions of(Config config) {
        return of(config, config.mode() == Mode.QUORUM);
    }

    /** @param repairable whether the server is an ensemble member whose consensus can repair it */
    public static IntegrityOptions of(Config config, boolean repairable) {
        String storage = StorageSelection.name(config);
        boolean forceSync = config.entry("storage." + storage.substring(storage.lastIndexOf('+') + 1) + ".forceSync")
                .or(() -> config.entry("forceSync"))
                .flatMap(entry -> ValueText.flag(config.meaning(entry)))
                .orElse(true);
        return new IntegrityOptions(repairable ? members(config) : 0, forceSync, config.flag("repair.auto"));
    }

    /** Other observers do not count, because they cannot lead. An embedded server may not know its id yet. */
    private static int members(Config config) {
        return (int) config.ensemble().members().values().stream()
                .filter(member -> member.role() == Ensemble.Role.PARTICIPANT
                        || member.id() == config.serverId().orElse(member.id()))
                .count();
    }
}
