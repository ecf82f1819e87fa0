package io.zookit.server.distribution;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.zookit.config.Config;
import io.zookit.config.ConfigEntry;
import io.zookit.config.Problem;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.KeyCatalogue;
import io.zookit.model.Escapes;
import io.zookit.model.TextFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The plugin selection and the plugin settings of a distribution. They are defined in its default configuration, and every program
 * that writes another configuration copies them from there.
 *
 * @param source the default configuration
 * @param entries the keys and their values, in the order of that file
 */
public record PluginConfig(Path source, Map<String, String> entries) {
    private static final String BEGIN =
            "# BEGIN plugins of the distribution. zkPluginConfig.sh and zkSetup.sh replace this block when they read this file.";
    private static final String END = "# END plugins of the distribution";
    private static final Pattern BLOCK = Pattern.compile("(?s)\\R?" + Pattern.quote(BEGIN) + ".*?" + END + "\\R?");

    /** These configure the ports, the certificates and the superuser of one installation. */
    private static final Pattern LOCAL_KEYS = Pattern.compile(
            "(config|transport\\.netty|consensus\\.zab|(management|metrics)\\.(admin|console|prometheus))\\.(?!enabled$).*");

    /** Returns the file that the server of a distribution uses by default. */
    public static Path sourceIn(Path home) {
        Path own = home.toAbsolutePath().resolve("conf/zoo.cfg");
        return Files.exists(own) ? own : own.resolveSibling("zoo_sample.cfg");
    }

    /**
     * Reads the entries of a distribution. One without a configuration has none.
     *
     * @param properties the system properties from its environment files
     * @throws IOException if its configuration is unreadable, because that file may select encryption or a policy
     */
    public static PluginConfig of(Path home, Map<String, String> properties) throws IOException {
        return from(sourceIn(home), properties);
    }

    /** Like {@link #of}, for a configuration file anywhere. */
    public static PluginConfig from(Path source, Map<String, String> properties) throws IOException {
        Config config = Config.read(List.of(source.toString()), properties);
        for (Problem problem : config.problems()) {
            if (problem.isError() && problem.isAbout(source) && !Files.notExists(source)) {
                throw new IOException(problem.message());
            }
        }
        Map<String, String> entries = new LinkedHashMap<>();
        config.entries().stream()
                .filter(PluginConfig::isShared)
                .forEach(entry -> entries.put(entry.key(), entry.value()));
        if (entries.keySet().stream().noneMatch(key -> key.startsWith("plugin."))) {
            // No third-party plugin is selected, so an unknown key without one of Zookit's prefixes cannot be a
            // plugin's setting.
            entries.keySet().removeIf(key -> !KeyCatalogue.isOwn(key));
        }
        return new PluginConfig(source, entries);
    }

    private static boolean isShared(ConfigEntry entry) {
        if (BasicKey.PLUGIN_CONSENSUS.matches(entry.key())) {
            // The server lines choose between these. With single, each member of an ensemble would run on its own.
            return !List.of("single", "zab").contains(entry.value());
        }
        boolean isServerKey = KeyCatalogue.find(entry.key()).isPresent();
        boolean isLocal = LOCAL_KEYS.matcher(entry.key()).matches();
        return entry.key().startsWith("plugin.") || !(isServerKey || isLocal);
    }

    /**
     * Returns a copy for a server with any working directory: a path such as {@code conf/policy.txt} becomes absolute.
     *
     * @param installation the directory of the distribution on that server's host
     */
    public PluginConfig withAbsolutePaths(Path installation) {
        Map<String, String> resolved = new LinkedHashMap<>(entries);
        resolved.replaceAll((key, value) -> {
            File file = new File(source.resolveSibling("..").normalize().toFile(), value);
            return value.indexOf('/') > 0 && file.exists()
                    ? installation.toAbsolutePath().resolve(value).normalize().toString()
                    : value;
        });
        return new PluginConfig(source, resolved);
    }

    /** Returns a copy without the keys that a configuration sets itself. */
    public PluginConfig missingIn(Config config) {
        Map<String, String> missing = new LinkedHashMap<>(entries);
        missing.keySet().removeIf(key -> config.entry(key).isPresent());
        return new PluginConfig(source, missing);
    }

    /** Returns the configuration in a file, without the entries of an earlier {@link #writeTo}. */
    public static Config ownConfig(Path file, Map<String, String> properties) throws IOException {
        return Config.parse(file.toString(), withoutBlock(read(file)), properties);
    }

    /** Appends the entries to a file, in place of those of an earlier call. The file becomes as private as the source. */
    public void writeTo(Path file) throws IOException {
        String before = read(file);
        String after = withoutBlock(before);
        if (!entries.isEmpty()) {
            restrict(file);
            after += "\n" + BEGIN + "\n" + text(entries) + END + "\n";
        }
        if (!after.equals(before)) {
            Files.writeString(file, after, ISO_8859_1);
        }
    }

    private void restrict(Path file) throws IOException {
        if (Files.exists(source) && Files.getFileAttributeView(file, PosixFileAttributeView.class) != null) {
            Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(source);
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (permissions.removeIf(each -> each.name().matches("(GROUP|OTHERS)_READ") && !allowed.contains(each))) {
                Files.setPosixFilePermissions(file, permissions);
            }
        }
    }

    private static String read(Path file) throws IOException {
        return TextFiles.read(Files.newInputStream(file), ISO_8859_1);
    }

    private static String withoutBlock(String text) {
        // The lines before and after the block must not be joined.
        return BLOCK.matcher(text).replaceAll(block -> block.end() == text.length() ? "" : "\n");
    }

    /** Formats entries as the lines of a {@code zoo.cfg}, in ASCII. */
    public static String text(Map<String, String> entries) {
        StringBuilder text = new StringBuilder();
        entries.forEach((key, value) -> text.append(Escapes.matching(
                        (key + "=" + value).replace("\\", "\\\\"), character -> character < ' ' || character > '~'))
                .append('\n'));
        return text.toString();
    }
}
