package io.zookit.architecture;

import static java.util.stream.Collectors.toUnmodifiableSet;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The source tree that the rules check: every module folder below modules/ and plugins/. */
final class SourceTree {
    /**
     * The packages that determine the responses to clients. A server runs them on several threads, and the simulator on
     * one.
     */
    static final Set<String> REPLICA = Set.of(
            "pipeline.connection",
            "pipeline.state",
            "pipeline.session",
            "pipeline.cycle",
            "pipeline.stage.prepare",
            "pipeline.stage.propose",
            "pipeline.stage.commit",
            "pipeline.stage.apply",
            "pipeline.stage.reply",
            "pipeline.member.state",
            "pipeline.member.forward",
            "pipeline.member.session",
            "pipeline.member.write",
            "pipeline.member.role",
            "pipeline.member.digest");

    /** Deterministic modules, which use no threads, locks, sockets, files, clocks, randomness or loggers. */
    static final Set<String> PURE = Set.of("model", "wire", "tree", "watch", "session", "operation", "zab", "relay");

    /** The folders below {@code modules/}. */
    static final List<String> GROUPS = List.of("api", "lib", "core", "additions", "clients", "tools", "testing");

    private final List<SourceModule> parts;

    private SourceTree(List<SourceModule> parts) {
        this.parts = parts;
    }

    static SourceTree here() {
        Path root = root();
        return new SourceTree(Stream.concat(
                        GROUPS.stream()
                                .flatMap(group -> SourceModule.below(
                                        root.resolve("modules").resolve(group), false)),
                        SourceModule.below(root.resolve("plugins"), true))
                .toList());
    }

    /** Returns the root of the source tree. */
    static Path root() {
        Path root = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(root.resolve("plugins"))) {
            root = root.getParent();
        }
        return root;
    }

    List<SourceModule> modules() {
        return parts(part -> !part.plugin());
    }

    /** Returns the module with the given folder name. */
    SourceModule module(String name) {
        return parts(part -> !part.plugin() && part.name().equals(name)).get(0);
    }

    List<SourceModule> plugins() {
        return parts(SourceModule::plugin);
    }

    List<SourceModule> pureModules() {
        return parts(part -> !part.plugin() && PURE.contains(part.name()));
    }

    List<SourceModule> all() {
        return parts;
    }

    /** All production classes. */
    JavaClasses classes() {
        return Imported.CLASSES;
    }

    /** Imports the classes once for all rules, because that takes most of their time. */
    private static final class Imported {
        static final JavaClasses CLASSES = new ClassFileImporter()
                .importPaths(here().parts.stream().map(SourceModule::classes).toList());
    }

    /** Returns the packages of the given modules as ArchUnit patterns. */
    static String[] packagesOf(List<SourceModule> parts) {
        return parts.stream()
                .flatMap(part -> part.descriptor().packages().stream())
                .distinct()
                .sorted()
                .toArray(String[]::new);
    }

    /** Returns the Java module names of the given modules. */
    static Set<String> moduleNames(List<SourceModule> parts) {
        return parts.stream().map(part -> part.descriptor().name()).collect(toUnmodifiableSet());
    }

    /** Omits hidden files, such as an editor's locks, and {@code target} directories, which a parallel build may be changing. */
    static List<Path> filesBelow(Path folder, String suffix) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(entry -> !entry.endsWith("target"))
                    .filter(entry -> !entry.getFileName().toString().startsWith("."))
                    .flatMap(entry -> Files.isDirectory(entry) ? filesBelow(entry, suffix).stream() : Stream.of(entry))
                    .filter(file -> file.toString().endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String textOf(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<SourceModule> parts(Predicate<SourceModule> wanted) {
        return parts.stream().filter(wanted).toList();
    }
}
