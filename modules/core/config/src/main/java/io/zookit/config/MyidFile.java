package io.zookit.config;

import io.zookit.config.keys.BasicKey;
import io.zookit.model.Escapes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** The only reader of the {@code myid} file, whose first line is this server's id in the ensemble. */
final class MyidFile {

    private static final Origin ORIGIN = new Origin.FileLine("myid", 1);
    private static final String REMEDY = "; write this server's id to the file: the N of its server.N entry.";

    private MyidFile() {}

    /**
     * Returns the id in the data directory that some entries name. A missing or invalid one is reported when a member starts.
     */
    static Optional<ConfigEntry> read(List<ConfigEntry> written) {
        return written.stream()
                .filter(entry ->
                        BasicKey.DATA_DIR.matches(entry.key()) && !entry.value().isEmpty())
                .reduce((first, last) -> last)
                .flatMap(entry -> ConfigChecks.path(entry.value()))
                .flatMap(directory -> read(directory.resolve("myid"), problem -> {}));
    }

    /** Returns the id as an entry, or reports why there is none. */
    static Optional<ConfigEntry> read(Path file, Consumer<Problem> problems) {
        String problem;
        try {
            String line = TextFile.read(file).lines().findFirst().orElse("").strip();
            OptionalLong id = parse(line);
            if (id.isPresent()) {
                return Optional.of(
                        new ConfigEntry(BasicKey.CONFIG_SERVER_ID.key(), Long.toString(id.getAsLong()), ORIGIN));
            }
            problem = "contains \"" + Escapes.controls(line) + "\", expected a number" + REMEDY;
        } catch (AccessDeniedException forbidden) {
            problem = "cannot be read by this user. Make it readable by the server's user.";
        } catch (NoSuchFileException missing) {
            problem = "does not exist" + REMEDY;
        } catch (IOException unreadable) {
            problem = "cannot be read (" + unreadable + ")" + REMEDY;
        }
        problems.accept(Problem.error("the file " + file.toAbsolutePath() + " " + problem));
        return Optional.empty();
    }

    private static OptionalLong parse(String line) {
        try {
            long id = Long.parseLong(line);
            return id < 0 ? OptionalLong.empty() : OptionalLong.of(id);
        } catch (NumberFormatException invalid) {
            return OptionalLong.empty();
        }
    }
}
