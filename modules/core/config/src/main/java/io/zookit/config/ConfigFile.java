package io.zookit.config;

import io.zookit.config.internal.Installation;
import io.zookit.config.keys.BasicKey;
import io.zookit.config.keys.EnsembleKey;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a configuration file and, if it names one, the dynamic configuration file with the ensemble membership. */
final class ConfigFile {
    private ConfigFile() {}

    /**
     * Reads all entries of a file in order, followed by those of its dynamic configuration file.
     *
     * @return the entries, or empty if the file cannot be read, in which case the reason is added to the problems
     */
    static Optional<List<ConfigEntry>> read(Path file, List<Problem> problems) {
        Optional<String> text = text(file, file.toString(), problems);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        if (SyntaxHint.isLinkAsText(text.get())) {
            problems.add(Problem.error(
                    file + ": contains only the path " + text.get().strip()
                            + ": it is a symbolic link that was checked out as text. Replace the link with the file."));
            return Optional.empty();
        }
        List<ConfigEntry> entries = new ArrayList<>(PropertiesParser.read(nameOf(file), text.get(), problems));
        entries.replaceAll(entry -> withSampleDirectory(entry, file));
        Optional<ConfigEntry> dynamic = entries.stream()
                .filter(entry -> EnsembleKey.DYNAMIC_CONFIG_FILE.matches(entry.key()))
                .reduce((first, last) -> last);
        dynamic.ifPresent(entry -> addDynamic(entry, entries, problems));
        return Optional.of(entries);
    }

    /**
     * Resolves the {@code dataDir} of the sample configuration. The sample's data directory is in the installation, unless the working directory has
     * one. An earlier release may have left it in {@code bin}. {@code zkEnv.sh} has the same rule.
     */
    private static ConfigEntry withSampleDirectory(ConfigEntry entry, Path file) {
        if (!BasicKey.DATA_DIR.matches(entry.key())
                || !entry.value().equals("./run/data")
                || Files.exists(Path.of(entry.value()))) {
            return entry;
        }
        Path home = Installation.containing(file.toAbsolutePath()).orElse(null);
        if (home == null) {
            return entry;
        }
        Path data = home.resolve("run/data");
        return Stream.of(data, home.resolve("bin/run/data"))
                .filter(Files::isDirectory)
                .findFirst()
                .or(() -> Optional.of(data).filter(missing -> Files.isWritable(home)))
                .map(found -> new ConfigEntry(entry.key(), found.toString(), entry.origin()))
                .orElse(entry);
    }

    private static void addDynamic(ConfigEntry dynamic, List<ConfigEntry> entries, List<Problem> problems) {
        for (ConfigEntry entry : entries) {
            if (Ensemble.isMembership(entry.key())) {
                problems.add(Problem.error(
                        entry, "must be in the dynamic file, because " + dynamic.shown() + ". Move the line there."));
            }
        }
        Path file = Path.of(dynamic.value());
        Optional<String> text = text(file, dynamic.shown(), problems);
        if (text.isEmpty()) {
            return;
        }
        for (ConfigEntry entry : PropertiesParser.read(nameOf(file), text.get(), problems)) {
            if (Ensemble.isMembership(entry.key())) {
                entries.add(entry);
            } else if (entry.key().equals("version")) {
                problems.add(
                        Problem.error(entry, "the version is taken from the file name's suffix. Remove the line."));
            } else {
                problems.add(
                        Problem.error(
                                entry,
                                "a dynamic file holds only server, group and weight entries. Move the line to the static file."));
            }
        }
    }

    /** Returns the text of a file, or else adds an error that starts with {@code shown}. */
    static Optional<String> text(Path file, String shown, List<Problem> problems) {
        try {
            return Optional.of(TextFile.read(file));
        } catch (NoSuchFileException missing) {
            problems.add(Problem.error(shown + ": there is no such file. Check the path."));
        } catch (AccessDeniedException forbidden) {
            problems.add(
                    Problem.error(shown + ": this user may not read it. Make the file readable by the server's user."));
        } catch (IOException unreadable) {
            boolean hasOwnMessage = unreadable.getClass() == IOException.class && unreadable.getMessage() != null;
            String reason = Files.isDirectory(file)
                    ? "it is a directory"
                    : hasOwnMessage ? unreadable.getMessage() : unreadable.toString();
            problems.add(Problem.error(shown + ": cannot be read, because " + reason + "."));
        }
        return Optional.empty();
    }

    private static String nameOf(Path file) {
        Path name = file.getFileName();
        return name == null ? file.toString() : name.toString();
    }
}
