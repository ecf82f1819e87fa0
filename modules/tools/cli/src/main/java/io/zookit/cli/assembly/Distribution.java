package io.zookit.cli.assembly;

import io.zookit.cli.common.PluginFiles;
import io.zookit.server.distribution.PluginConfig;
import io.zookit.storagehost.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A distribution that is being assembled.
 *
 * @param directory an absolute path
 */
record Distribution(Path directory) {
    private static final String SAMPLE = "zoo_sample.cfg";
    private static final String PRODUCTION = "zoo_production.cfg";

    /** The files that a release has in {@code conf}. The others belong to an installation, and include its keys. */
    static final List<String> SHIPPED_CONFIG = List.of("logback.xml", SAMPLE, PRODUCTION);

    /** Whatever else an installation has, such as data and logs, is not copied. */
    private static final List<String> CONTENT = List.of(
            "lib",
            "docs",
            "deploy",
            "image",
            "lists",
            OptionalParts.FILE,
            "LICENSE",
            "NOTICE",
            "README.md",
            "SECURITY.md",
            "ARCHITECTURE.md",
            "CHANGELOG.md");

    void copy(Path home, Path plugins) throws IOException {
        // A script that was run from bin may have created data or keys in a directory there.
        for (Path script : Directories.list(home.resolve("bin"))) {
            if (!Files.isDirectory(script)) {
                PluginFiles.copy(script, directory.resolve("bin").resolve(script.getFileName()));
            }
        }
        for (String part : CONTENT) {
            if (Files.exists(home.resolve(part))) {
                PluginFiles.copy(home.resolve(part), directory.resolve(part));
            }
        }
        PluginFiles.copy(plugins, directory.resolve("plugins"));
        copyShippedConfig(home.resolve("conf"));
    }

    void copyShippedConfig(Path config) throws IOException {
        for (String name : SHIPPED_CONFIG) {
            if (Files.exists(config.resolve(name))) {
                PluginFiles.copy(config.resolve(name), directory.resolve("conf").resolve(name));
            }
        }
    }

    Path sample() {
        return directory.resolve("conf").resolve(SAMPLE);
    }

    Path production() {
        return sample().resolveSibling(PRODUCTION);
    }

    /** Returns the file that a server uses by default. */
    Path configuration() {
        return PluginConfig.sourceIn(directory);
    }

    List<Path> jars() throws IOException {
        List<Path> jars = new ArrayList<>(PluginFiles.jars(directory.resolve("lib")));
        for (Path plugin : Directories.list(directory.resolve("plugins"))) {
            jars.addAll(PluginFiles.jars(plugin));
        }
        return jars;
    }

    /** Runs {@code check-config} with this distribution's own modules, runtime and environment files. */
    boolean wouldStart(PrintWriter out) throws IOException, InterruptedException {
        ProcessBuilder check = new ProcessBuilder(
                "bash",
                directory.resolve("bin/zkTool.sh").toString(),
                "check-config",
                "--config-only",
                "--no-migration-notes",
                configuration().toString());
        Map.of("ZOOCFGDIR", "conf", "ZOOLIBDIR", "lib", "ZOOPLUGINDIR", "plugins")
                .forEach((variable, name) -> check.environment()
                        .put(variable, directory.resolve(name).toString()));
        Process process = check.redirectErrorStream(true).start();
        try (BufferedReader output = process.inputReader()) {
            output.lines().forEach(out::println);
        }
        return process.waitFor() == 0;
    }

    /** Writes the archives beside the directory. They are private if a configuration file is. */
    void archive(Programs programs) throws IOException, InterruptedException {
        String name = String.valueOf(directory.getFileName());
        boolean restricted = hasPrivateFiles();
        if (restricted) {
            // The programs create their files with the default permissions.
            Files.setPosixFilePermissions(directory.resolveSibling(""), PosixFilePermissions.fromString("rwx------"));
        }
        programs.run(directory.resolveSibling(""), List.of("tar", "-czf", "./" + name + ".tar.gz", "--", name));
        if (programs.find("zip").isPresent()) {
            programs.run(directory.resolveSibling(""), List.of("zip", "-qr", "./" + name + ".zip", "./" + name));
        }
        for (Path file : Directories.list(directory.resolveSibling(""))) {
            if (restricted && Files.isRegularFile(file)) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
        }
    }

    private boolean hasPrivateFiles() throws IOException {
        if (!PluginFiles.isPosix(directory)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(directory.resolve("conf"))) {
            for (Path file : files.toList()) {
                if (!Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
                    return true;
                }
            }
        }
        return false;
    }
}
