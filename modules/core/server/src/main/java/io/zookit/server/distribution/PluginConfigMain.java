package io.zookit.server.distribution;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.config.keys.SecurityKey;
import io.zookit.model.Escapes;
import io.zookit.storagehost.StorageSelection;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The entry point of {@code zkPluginConfig.sh}. */
final class PluginConfigMain {
    private PluginConfigMain() {}

    /**
     * The arguments are the distribution, the file to complete, the distribution's directory on the server's host, and the
     * {@code -D} options from its environment files. The system properties are those of the server that will use the file.
     */
    public static void main(String[] args) {
        Map<String, String> properties = new HashMap<>();
        for (String option : List.of(args).subList(3, args.length)) {
            String[] parts = option.substring("-D".length()).split("=", 2);
            properties.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
        try {
            complete(Path.of(args[0]), Path.of(args[2]), properties, Path.of(args[1]), Config.processProperties())
                    .forEach(line -> System.out.println(Escapes.controls(line)));
        } catch (IOException failure) {
            System.err.println("Cannot copy the plugin settings to " + args[1] + ": "
                    + (failure instanceof FileSystemException ? failure : failure.getMessage()));
            System.exit(1);
        }
    }

    /** Adds the distribution's entries to a file, and returns the messages for the operator. */
    static List<String> complete(
            Path home,
            Path installation,
            Map<String, String> homeProperties,
            Path file,
            Map<String, String> fileProperties)
            throws IOException {
        PluginConfig plugins = PluginConfig.of(home, homeProperties).withAbsolutePaths(installation);
        Config own = PluginConfig.ownConfig(file, fileProperties);
        Map<String, String> added = new LinkedHashMap<>(plugins.missingIn(own).entries());
        if (SecurityKey.DIGEST_AUTH_SUPER_DIGEST.text(own).isPresent()) {
            for (String id : List.of("digest", "super")) {
                added.computeIfPresent(
                        BasicKey.PLUGIN_AUTH.key(),
                        (key, ids) -> lacksSuperuser(home, plugins) && !containsId(ids, id) ? ids + "," + id : ids);
            }
        }
        new PluginConfig(plugins.source(), added).writeTo(file);

        List<String> messages = new ArrayList<>();
        for (ConfigEntry entry : Config.read(List.of(plugins.source().toString()), homeProperties)
                .entries()) {
            if (hasWrongCase(entry.key())) {
                messages.add(
                        entry.key() + " in " + plugins.source()
                                + " has no effect, because keys are case-sensitive. Correct it there, and generate this configuration again.");
            }
        }
        plugins.entries().forEach((key, value) -> {
            if (!added.containsKey(key) && !own.text(key).orElse("").equals(value)) {
                messages.add(key + " keeps its own value, which differs from that in " + plugins.source());
            }
        });
        List<String> codecs = StorageSelection.codecs(Config.of(plugins.entries()));
        added.forEach((key, value) -> {
            if (key.startsWith("plugin.")) {
                messages.add(key + "=" + value + ", from " + plugins.source());
            } else if (mayLocateData(key, value, codecs)) {
                messages.add(
                        "WARNING: " + key + " was copied from " + plugins.source()
                                + ". If it specifies where data is stored, move the line out of its block, and give each server its own value before you start it.");
            } else if (value.matches("\\.{0,2}/.+")) {
                // A value that is no existing path may be a secret.
                messages.add("Each server needs the file that " + key + " names; it is not copied"
                        + (new File(value).exists() || value.startsWith(installation + "/") ? ": " + value : "."));
            }
        });
        return messages;
    }

    /** Returns whether a key would select or configure a plugin if its prefix were in lowercase. */
    private static boolean hasWrongCase(String key) {
        return !KeyCatalogue.isOwn(key) && KeyCatalogue.isOwn(key.toLowerCase(Locale.ROOT));
    }

    /** Returns whether the plugins for a superuser are installed, and the selection does not provide one. */
    private static boolean lacksSuperuser(Path home, PluginConfig plugins) {
        return !containsId(plugins.entries().getOrDefault(BasicKey.PLUGIN_AUTH.key(), ""), "super")
                && Files.isDirectory(home.resolve("plugins/auth-digest"))
                && Files.isDirectory(home.resolve("plugins/auth-super"));
    }

    private static boolean containsId(String ids, String id) {
        return List.of(ids.split("\\s*,\\s*", -1)).contains(id);
    }

    /** Returns whether a setting of a storage or a wrapper looks like a path, a URL or an address. */
    private static boolean mayLocateData(String key, String value, List<String> codecs) {
        return key.startsWith("storage.")
                && codecs.stream().noneMatch(codec -> key.startsWith("storage." + codec + "."))
                && value.matches(".*[/:].*");
    }
}
