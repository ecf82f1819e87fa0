package io.zookit.cli.assembly;

import io.zookit.cli.common.PluginFiles;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the jars of the listed plugins.
 *
 * @param given the directories of single plugins, which take precedence
 * @param roots the directories with a subdirectory for each plugin
 */
record PluginLocator(List<Path> given, List<Path> roots) {
    /** Returns the directory of each plugin by its name, and may load copies of plugins below a temporary directory. */
    Map<String, Path> locate(PluginList list, Path temporary) throws IOException {
        Map<String, Path> found = new HashMap<>();
        for (Path directory : given) {
            Path jars = PluginFiles.find(directory)
                    .orElseThrow(() -> new InvalidAssemblyException(PluginFiles.notBuilt(directory)));
            String name = nameOf(jars, list, temporary);
            if (!list.names().contains(name)) {
                throw new InvalidAssemblyException(directory + " is named here but not in " + list.file()
                        + ": add a line " + name + ", or leave it out");
            }
            Path other = found.put(name, jars);
            if (other != null) {
                throw new InvalidAssemblyException(
                        other + " and " + jars + " are both the plugin " + name + ": leave one out");
            }
        }
        for (PluginList.Entry entry : list.plugins()) {
            if (!found.containsKey(entry.name())) {
                found.put(entry.name(), search(list, entry));
            }
        }
        return found;
    }

    /**
     * Returns the name by which a plugin list refers to a directory of jars. A list names a plugin by its directory, by its project, or as {@code
     * plugin install} does.
     */
    private static String nameOf(Path jars, PluginList list, Path temporary) throws IOException {
        Path directory = jars.toAbsolutePath().normalize();
        Path project =
                directory.endsWith("target/plugin") ? directory.resolve("../..").normalize() : directory;
        for (Path named : List.of(directory, project)) {
            String name = String.valueOf(named.getFileName());
            if (list.names().contains(name)) {
                return name;
            }
        }
        Path alone = Files.createTempDirectory(temporary, "given");
        PluginFiles.copy(jars, alone.resolve("new"));
        return PluginFiles.installedIn(alone).stream()
                .map(PluginFiles::name)
                .findFirst()
                .orElse(String.valueOf(project.getFileName()));
    }

    private Path search(PluginList list, PluginList.Entry entry) throws IOException {
        Set<String> available = new TreeSet<>();
        for (Path root : roots) {
            Optional<Path> jars = PluginFiles.find(root.resolve(entry.name()));
            if (jars.isPresent()) {
                return jars.get();
            }
            for (Path other : Directories.list(root)) {
                PluginFiles.find(other).ifPresent(built -> available.add(String.valueOf(other.getFileName())));
            }
        }
        String remedy = PluginList.OPTIONAL.contains(entry.name())
                ? "it is optional, so unpack the repository archive (in the source tree, build without -Dserver)"
                : "correct the name (available: " + String.join(" ", available) + ")";
        throw new InvalidAssemblyException(list.file() + ":" + entry.line() + ": there is no plugin " + entry.name()
                + ": " + remedy + ", or pass its directory after the target argument");
    }
}
