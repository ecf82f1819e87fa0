package io.zookit.cli.common;

import io.zookit.config.Config;
import io.zookit.config.keys.EnsembleKey;
import io.zookit.wire.MembershipText;
import java.util.stream.Collectors;

/** Extracts the membership from a configuration. */
public final class ConfiguredLines {
    private ConfiguredLines() {}

    /** Returns the server, group and weight lines of a configuration. */
    public static String text(Config config) {
        return config.entries().stream()
                .filter(entry -> entry.key().matches("(server|group|weight)\\.[0-9]+"))
                .map(entry -> entry.key() + "=" + entry.value() + "\n")
                .collect(Collectors.joining());
    }

    /** Returns the parsed lines of a configuration, without a version. */
    public static MembershipText parse(Config config) {
        return MembershipText.parse(text(config).replace(" ", ""));
    }

    /** Returns the id of the server, or fails with the remedy. */
    public static long serverId(Config config) {
        return config.serverId()
                .orElseThrow(() -> new ToolException("Cannot read the server id from " + config.myidFile()
                        + ". Write it to that file, and make the file readable."));
    }

    /** Returns whether a configuration lists its own server as a voter. */
    public static boolean isVoter(Config config) {
        return parse(config).voters().contains(serverId(config));
    }

    /** Returns the version in the name of the dynamic file, or 0. */
    public static long version(Config config) {
        return config.entries().stream()
                .filter(entry -> EnsembleKey.DYNAMIC_CONFIG_FILE.matches(entry.key()))
                .mapToLong(entry -> MembershipText.versionOfFile(entry.value()))
                .findFirst()
                .orElse(0);
    }
}
