package io.zookit.differential;

import io.zookit.config.Config;
import io.zookit.config.Ensemble;
import io.zookit.config.Mode;
import io.zookit.config.Problem;
import io.zookit.config.keys.Key;
import io.zookit.config.keys.KeyCatalogue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Zookit's effective settings for a configuration file, in the notation of {@link ApacheSettings}. */
final class ZookitSettings {
    private final Config config;

    ZookitSettings(Path file) {
        this.config = Config.read(List.of(file.toString()), Map.of());
    }

    /** Returns the errors that prevent startup with this file. */
    List<String> refusals() {
        List<String> refusals = new ArrayList<>(Problem.errorsOf(config.problems()));
        // The consensus plugin would report this, but it is not created here.
        if (config.mode() == Mode.QUORUM && config.serverId().isEmpty()) {
            refusals.add("there is no number in the file myid");
        }
        return refusals;
    }

    /** Returns the value of a setting. */
    String value(String name) {
        if (refusals().stream().anyMatch(message -> message.contains(" " + name + "="))) {
            return ApacheSettings.REFUSED;
        }
        if (name.startsWith("server.")) {
            return member(Long.parseLong(name.substring("server.".length())));
        }
        return switch (name) {
            case "mode" -> config.mode().name();
            case "dataDir" -> config.dataDir().toString();
            case "dataLogDir" -> config.dataLogDir().toString();
            case "clients" ->
                config.clientPort().isEmpty()
                        ? "none"
                        : config.clientPortAddress().orElse("everywhere") + ":"
                                + config.clientPort().getAsInt();
            case "clientPort" -> String.valueOf(config.clientPort().orElse(-1));
            case "minSessionTimeout" -> String.valueOf(config.minSessionTimeoutMillis());
            case "maxSessionTimeout" -> String.valueOf(config.maxSessionTimeoutMillis());
            case "snapCount" -> String.valueOf(config.snapCount());
            case "autopurge.snapRetainCount" -> String.valueOf(config.autopurgeSnapRetainCount());
            default -> plain(name);
        };
    }

    private String plain(String name) {
        Key key = KeyCatalogue.find(name).orElseThrow();
        String text = config.entry(name).map(config::meaning).orElse(key.defaultValue());
        return switch (key.form().kind()) {
            case SWITCH -> String.valueOf(text.equals("true") || text.equals("yes"));
            case DECIMAL -> String.valueOf(Double.parseDouble(text));
            case NUMBER, TEXT -> text;
        };
    }

    private String member(long id) {
        return Optional.ofNullable(config.ensemble().members().get(id))
                .map(member -> member.addresses().stream()
                                .map(address -> host(address.host()) + ":" + address.quorumPort())
                                .sorted()
                                .collect(Collectors.joining("|"))
                        + " "
                        + member.addresses().stream()
                                .map(Ensemble.Address::electionPort)
                                .toList() + " "
                        + member.role())
                .orElse("none");
    }

    private static String host(String host) {
        return host.equals(Config.ALL_ADDRESSES) || host.equals("::") ? "everywhere" : host;
    }
}
