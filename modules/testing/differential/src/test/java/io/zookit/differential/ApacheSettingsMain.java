package io.zookit.differential;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints Apache ZooKeeper's effective settings for each {@code .cfg} file in a directory, as tab-separated lines of
 * {@code file, key, value}. Runs in a separate process, because ZooKeeper keeps its settings in system properties and
 * static fields.
 */
public final class ApacheSettingsMain {
    private static final int ENDS_WITHIN_MINUTES = 5;
    private static final int LINES_SHOWN_MAX = 30;

    private ApacheSettingsMain() {}

    /** Prints the values of all files in the directory that the only argument names. */
    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        Properties before = new Properties();
        before.putAll(System.getProperties());
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        try (URLClassLoader parser = classes()) {
            for (Path file : files(Path.of(args[0]))) {
                Properties own = new Properties();
                own.putAll(before);
                System.setProperties(own);
                if (file.getFileName().toString().startsWith(ApacheSettings.PARSER_ONLY)) {
                    print(values(parser, file), file, out);
                } else {
                    try (URLClassLoader fresh = classes()) {
                        print(values(fresh, file), file, out);
                    }
                }
            }
        }
    }

    private static void print(Map<?, ?> values, Path file, PrintStream out) {
        values.forEach((key, value) -> out.println(
                file.getFileName() + "\t" + key + "\t" + value.toString().replaceAll("\\s+", " ")));
    }

    private static URLClassLoader classes() throws MalformedURLException {
        return new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader());
    }

    private static Map<?, ?> values(ClassLoader loader, Path file) throws ReflectiveOperationException {
        Object reader = loader.loadClass(ApacheSettings.class.getName())
                .getConstructor()
                .newInstance();
        @SuppressWarnings("unchecked")
        Function<Path, Map<?, ?>> function = (Function<Path, Map<?, ?>>) reader;
        return function.apply(file);
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".cfg"))
                    .sorted()
                    .toList();
        }
    }

    private static URL[] classPath() throws MalformedURLException {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        return urls.toArray(URL[]::new);
    }

    /**
     * Runs the program. Host names are looked up in an empty hosts file, so that no configured name reaches a DNS
     * resolver.
     *
     * @return the values of each file
     */
    static Map<String, Map<String, String>> run(Path directory) throws IOException, InterruptedException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        ApacheSettingsMain.class.getName(),
                        directory.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(ENDS_WITHIN_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
            process.destroyForcibly();
            List<String> lines = Files.readAllLines(output);
            throw new IOException("the settings of Apache ZooKeeper cannot be read; it wrote at last:\n"
                    + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN_MAX), lines.size())));
        }
        return Files.readAllLines(output).stream()
                .map(line -> line.split("\t", 3))
                .filter(parts -> parts.length == 3)
                .collect(Collectors.groupingBy(
                        parts -> parts[0], Collectors.toMap(parts -> parts[1], parts -> parts[2])));
    }
}
