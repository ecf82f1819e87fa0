package io.zookit.cli.assembly;

import io.zookit.config.Config;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.io.InputStream;
import java.lang.module.InvalidModuleDescriptorException;
import java.lang.module.ModuleDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Builds a Java runtime with the modules that a distribution needs.
 *
 * @param tools the directory {@code bin} of a JDK
 */
record JavaRuntime(Programs programs, Path tools) {
    /** No class refers to these: remote JMX, Kerberos with its DNS lookups, and jcmd. */
    private static final List<String> ALWAYS = List.of(
            "java.base",
            "jdk.management.agent",
            "jdk.security.auth",
            "jdk.security.jgss",
            "jdk.naming.dns",
            "jdk.jcmd");

    private static final String DESCRIPTOR = "module-info.class";
    private static final Pattern VERSION = Pattern.compile("JAVA_VERSION=\"(\\d+)");
    private static final int OLDEST_JAVA = 25;

    /** Uses the running JDK, or else that in {@code JAVA_HOME} or on the {@code PATH}, because this process may run on a bundled runtime. */
    static JavaRuntime find(Programs programs) throws IOException {
        Stream<Path> inHomes = Stream.of(
                        Config.processProperties().get("java.home"),
                        programs.environment().get("JAVA_HOME"))
                .filter(Objects::nonNull)
                .flatMap(home -> Programs.in(Path.of(home, "bin"), "java").stream());
        for (Path java : Stream.concat(inHomes, programs.find("java").stream()).toList()) {
            Path tools = java.toRealPath().resolveSibling("");
            if (Programs.in(tools, "jdeps").isPresent()
                    && Programs.in(tools, "jlink").isPresent()
                    && isSupported(tools.resolveSibling("release"))) {
                return new JavaRuntime(programs, tools);
            }
        }
        throw new InvalidAssemblyException("--runtime needs jdeps and jlink: set JAVA_HOME to a JDK 25 or later");
    }

    private static boolean isSupported(Path release) throws IOException {
        Matcher version = VERSION.matcher(Files.exists(release) ? Files.readString(release) : "");
        return version.find() && Integer.parseInt(version.group(1)) >= OLDEST_JAVA;
    }

    void build(List<Path> jars, Path target, Path temporary) throws IOException, InterruptedException {
        // --strip-debug also strips native libraries, with objcopy.
        String strip = programs.find("objcopy").isPresent() ? "--strip-debug" : "--strip-java-debug-attributes";
        programs.run(
                temporary,
                List.of(
                        tools.resolve("jlink").toString(),
                        "--add-modules=" + String.join(",", modules(jars, temporary)),
                        strip,
                        "--no-header-files",
                        "--no-man-pages",
                        "--compress=zip-6",
                        "--output",
                        target.toString()));
        // jlink omits the JDK's class data archive.
        programs.run(temporary, List.of(target.resolve("bin/java").toString(), "-Xshare:dump"));
    }

    /** Resolves nothing, because the libraries of the plugins need not form a valid module graph. */
    private Set<String> modules(List<Path> jars, Path temporary) throws IOException, InterruptedException {
        Set<String> modules = new TreeSet<>(ALWAYS);
        Path classes = temporary.resolve("classes");
        for (int i = 0; i < jars.size(); i++) {
            try (ZipFile jar = new ZipFile(jars.get(i).toFile())) {
                List<String> required = required(jar);
                modules.addAll(required);
                if (required.isEmpty()) {
                    extractClasses(jar, classes.resolve("jar" + i));
                }
            }
        }
        if (Files.exists(classes)) {
            List<String> command = new ArrayList<>(
                    List.of(tools.resolve("jdeps").toString(), "--ignore-missing-deps", "--print-module-deps"));
            Directories.list(classes).forEach(directory -> command.add(directory.toString()));
            String lastLine = programs.run(temporary, command).lines().reduce("", (earlier, later) -> later);
            modules.addAll(List.of(lastLine.split(",", -1)));
        }
        modules.retainAll(programs.run(temporary, List.of(tools.resolve("java").toString(), "--list-modules"))
                .lines()
                .map(line -> line.replaceFirst("@.*", ""))
                .toList());
        return modules;
    }

    /** Returns the modules that a jar requires at run time, or none if it has no valid descriptor. */
    private static List<String> required(ZipFile jar) throws IOException {
        List<String> required = new ArrayList<>();
        for (ZipEntry entry : Collections.list(jar.entries())) {
            if (entry.getName().endsWith(DESCRIPTOR)) {
                try (InputStream content = jar.getInputStream(entry)) {
                    ModuleDescriptor.read(content).requires().stream()
                            .filter(each -> !each.modifiers().contains(ModuleDescriptor.Requires.Modifier.STATIC))
                            .forEach(each -> required.add(each.name()));
                } catch (InvalidModuleDescriptorException invalid) {
                    return List.of();
                }
            }
        }
        return required;
    }

    private static void extractClasses(ZipFile jar, Path directory) throws IOException {
        for (ZipEntry entry : Collections.list(jar.entries())) {
            Path file = directory.resolve(entry.getName()).normalize();
            if (entry.getName().endsWith(".class") && !file.endsWith(DESCRIPTOR) && file.startsWith(directory)) {
                Files.createDirectories(file.resolveSibling(""));
                try (InputStream content = jar.getInputStream(entry)) {
                    Files.copy(content, file, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }
}
