package io.zookit.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Builds a plugin project without Maven. */
final class PluginCompiler {
    private PluginCompiler() {}

    /** Compiles against the libraries of a distribution in a work directory, and writes the jar into a plugin directory. */
    static void build(Path directory, Distribution kit, Path project, Path pluginDirectory) throws Exception {
        Path copy = directory.resolve("example");
        Distribution.copy(project.resolve("src/main"), copy);
        Path classes = Files.createDirectories(directory.resolve("classes"));
        List<String> compile =
                new ArrayList<>(List.of("--release", "17", "-d", classes.toString(), "--module-path", modulePath(kit)));
        try (Stream<Path> sources = Files.walk(copy.resolve("java"))) {
            sources.filter(source -> source.toString().endsWith(".java"))
                    .forEach(source -> compile.add(source.toString()));
        }
        tool("javac", compile);
        if (Files.isDirectory(copy.resolve("resources"))) {
            Distribution.copy(copy.resolve("resources"), classes);
        }
        Files.createDirectories(pluginDirectory);
        tool(
                "jar",
                List.of(
                        "--create",
                        "--file",
                        pluginDirectory.resolve("plugin-1.0.jar").toString(),
                        "-C",
                        classes.toString(),
                        "."));
    }

    /** The server's modules, and the annotations for the compiler, which a distribution does not hold. */
    private static String modulePath(Distribution kit) {
        String annotations = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.contains("jspecify"))
                .findFirst()
                .orElseThrow();
        return kit.lib() + File.pathSeparator + annotations;
    }

    private static void tool(String name, List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter printer = new PrintWriter(output);
        int exitCode =
                ToolProvider.findFirst(name).orElseThrow().run(printer, printer, arguments.toArray(new String[0]));
        assertEquals(0, exitCode, () -> name + " " + arguments + "\n" + output);
    }
}
