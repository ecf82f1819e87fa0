package io.zookit.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * One module or plugin.
 *
 * @param name its folder's name
 * @param folder its folder
 * @param plugin whether it is below plugins/
 * @param descriptor its compiled module descriptor
 */
record SourceModule(String name, Path folder, boolean plugin, ModuleDescriptor descriptor) {
    /** Returns every folder whose sources include a module descriptor. Fails if one of them is not compiled. */
    static Stream<SourceModule> below(Path parent, boolean plugins) {
        try (Stream<Path> folders = Files.list(parent)) {
            return folders
                    .filter(folder -> Files.exists(folder.resolve("src/main/java/module-info.java")))
                    // Examples are built separately, as a user would build them.
                    .filter(folder -> !folder.getFileName().toString().startsWith("example-"))
                    .sorted()
                    .map(folder ->
                            new SourceModule(folder.getFileName().toString(), folder, plugins, descriptorOf(folder)))
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns {@code plugins}, or the name of the folder below {@code modules/}. */
    String group() {
        return folder.getParent().getFileName().toString();
    }

    Path classes() {
        return folder.resolve("target/classes");
    }

    List<Path> sources() {
        return SourceTree.filesBelow(folder.resolve("src/main/java"), ".java");
    }

    @Override
    public String toString() {
        return SourceTree.root().relativize(folder).toString();
    }

    private static ModuleDescriptor descriptorOf(Path folder) {
        return ModuleFinder.of(folder.resolve("target/classes")).findAll().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        folder + " is not compiled: run mvn verify -pl :zookit-architecture-tests -am"))
                .descriptor();
    }
}
