package io.zookit.cli.assembly;

import io.zookit.model.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The content of a distribution, as its list specifies it.
 *
 * @param omitted the optional parts to omit, each with its leading dash
 */
record PluginList(Path file, List<Entry> plugins, Set<String> omitted) {
    /** Zookit's plugins that are not in the standard distribution. */
    static final Set<String> OPTIONAL =
            Set.of("auth-jwt", "authorization-file", "storage-encrypted", "storage-postgres", "transport-selector");

    /**
     * One plugin.
     *
     * @param name the name of its directory
     * @param text the line without its comment
     */
    record Entry(int line, String name, String text) {
        /** Returns {@code group:artifact:version}, unless the standard distribution should have the plugin. */
        Optional<String> artifact(String zookitVersion) {
            return OPTIONAL.contains(text)
                    ? Optional.of("io.zookit:zookit-" + name + ":" + zookitVersion)
                    : Optional.of(text).filter(each -> each.contains(":"));
        }
    }

    /** Parses a list, given the parts that it may omit. */
    static PluginList read(Path file, Set<String> parts) {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new InvalidAssemblyException(file + " cannot be read: specify a file with one plugin per line");
        }
        List<String> lines;
        try {
            lines = TextFiles.read(Files.newInputStream(file)).lines().toList();
        } catch (IOException unreadable) {
            throw new InvalidAssemblyException(file + " cannot be read: " + unreadable.getMessage());
        }
        Map<String, Entry> plugins = new LinkedHashMap<>();
        Set<String> omitted = new TreeSet<>();
        for (int line = 1; line <= lines.size(); line++) {
            String text = lines.get(line - 1).replaceAll("#.*", "").strip();
            String place = file + ":" + line + ": ";
            if (parts.contains(text)) {
                omitted.add(text);
            } else if (text.startsWith("-")) {
                throw new InvalidAssemblyException(place + text + " is not an optional part: correct it to one of "
                        + String.join(", ", parts) + ", or remove the line");
            } else if (!text.isEmpty()) {
                String name = text.replaceFirst("^[^:\\s]+:([^:\\s]+):[^:\\s]+$", "$1");
                if (!name.matches("(?!\\.)[^:/\\\\\\p{Cntrl}]+")) {
                    throw new InvalidAssemblyException(place + text
                            + " is not a plugin: use a name such as storage-files, or group:artifact:version");
                }
                if (plugins.put(name, new Entry(line, name, text)) != null) {
                    throw new InvalidAssemblyException(place + name + " is listed twice: remove one");
                }
            }
        }
        if (plugins.isEmpty()) {
            throw new InvalidAssemblyException(file + " names no plugin");
        }
        return new PluginList(file, List.copyOf(plugins.values()), omitted);
    }

    List<String> names() {
        return plugins.stream().map(Entry::name).toList();
    }
}
