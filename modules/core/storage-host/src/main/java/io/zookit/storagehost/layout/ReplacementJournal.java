package io.zookit.storagehost.layout;

import io.zookit.config.Config;
import io.zookit.spi.storage.StorageException;
import io.zookit.storagehost.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file in {@code dataDir} that exists while the data is being replaced, which takes several steps on up to two volumes.
 *
 * <p>Released versions complete a journal too, so each is stored in the form that they expect. The lines of {@value #COMMAND_FILE} are the
 * format, the command, the name for the old data, the number of data directories, {@code writtenMillis}, and {@code INDEX/NAME} for each old
 * entry. Those of {@value #REPAIR_FILE} are the format, the name for the old data, and {@code NAME HEX} for each value.
 *
 * @param command the name of the tool's command that completes the replacement, with any details after a space; empty for a repair, which
 *     the server completes
 * @param setAsideName the subdirectory that receives the old data
 * @param writtenMillis the time of the last write to the old data before a command
 * @param oldEntries the entries of the data directories that a command sets aside
 * @param keptValues the values with which the empty storage starts after a repair, such as the membership and the epoch
 */
public record ReplacementJournal(
        String command,
        String setAsideName,
        long writtenMillis,
        List<Path> oldEntries,
        Map<String, byte[]> keptValues) {
    public static final String COMMAND_FILE = "swap-journal";
    public static final String REPAIR_FILE = "repair-journal";

    private static final String COMMAND_FORMAT = "zookit-swap-1\n";
    private static final String REPAIR_FORMAT = "zookit-repair-1\n";
    private static final String NAME = "(data\\.until-[0-9-]+)\n";

    public static ReplacementJournal ofRepair(String setAsideName, Map<String, byte[]> keptValues) {
        return new ReplacementJournal("", setAsideName, 0, List.of(), keptValues);
    }

    public boolean isRepair() {
        return command.isEmpty();
    }

    /** Returns a command without its details. */
    public static String nameOf(String command) {
        return command.split(" ", 2)[0];
    }

    /** Returns whether a tool has begun a replacement, and has not completed it. */
    public static boolean isCommandPending(Config config) {
        return Files.exists(config.dataDir().resolve(COMMAND_FILE));
    }

    /** Reads the journal, if there is one. That of a command takes precedence, because that of a repair may be void. */
    public static Optional<ReplacementJournal> read(Config config) throws IOException {
        Path repair = config.dataDir().resolve(REPAIR_FILE);
        if (isCommandPending(config)) {
            return Optional.of(readCommand(config.dataDir().resolve(COMMAND_FILE), Directories.of(config)));
        }
        return Files.exists(repair) ? Optional.of(readRepair(repair)) : Optional.empty();
    }

    private static ReplacementJournal readCommand(Path file, List<Path> roots) throws IOException {
        Matcher content = Pattern.compile(COMMAND_FORMAT + "([^\n]+)\n" + NAME
                        + "([12])\n([0-9]{1,18})\n((?:[01]/(?!\\.\\.?\n)[^/\\\\\n]+\n)*)")
                .matcher(Files.readString(file));
        if (!content.matches()) {
            throw new StorageException(
                    file
                            + " is malformed. Move the old data back from data.until-TIME, in place of any new data, and delete that file",
                    null);
        }
        if (Integer.parseInt(content.group(3)) != roots.size()) {
            throw new StorageException(
                    "the interrupted command had another dataLogDir. Repeat it with the same arguments", null);
        }
        List<Path> entries = content.group(5)
                .lines()
                .map(line -> roots.get(line.charAt(0) - '0').resolve(line.substring(2)))
                .toList();
        return new ReplacementJournal(
                content.group(1), content.group(2), Long.parseLong(content.group(4)), entries, Map.of());
    }

    private static ReplacementJournal readRepair(Path file) throws IOException {
        Matcher content = Pattern.compile(REPAIR_FORMAT + NAME + "((?:[A-Za-z]+ (?:[0-9a-f]{2})*+\n)+)")
                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
        if (!content.matches()) {
            throw new IOException(
                    file
                            + " is malformed. Delete it, list all members in the configuration, and run zkTool.sh resync CONFIG");
        }
        Map<String, byte[]> values = new TreeMap<>();
        content.group(2)
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(entry -> values.put(entry[0], HexFormat.of().parseHex(entry[1])));
        return ofRepair(content.group(1), values);
    }

    /** Durably writes the journal, which commits the replacement. */
    public void write(Config config) throws IOException {
        List<Path> roots = Directories.of(config);
        StringBuilder text = new StringBuilder(
                isRepair()
                        ? REPAIR_FORMAT + setAsideName + "\n"
                        : COMMAND_FORMAT + command + "\n" + setAsideName + "\n" + roots.size() + "\n" + writtenMillis
                                + "\n");
        oldEntries.forEach(
                entry -> text.append(roots.indexOf(entry.resolveSibling("")) + "/" + entry.getFileName() + "\n"));
        keptValues.forEach(
                (name, value) -> text.append(name + " " + HexFormat.of().formatHex(value) + "\n"));
        Directories.replaceFile(config.dataDir(), isRepair() ? REPAIR_FILE : COMMAND_FILE, text.toString());
    }

    /** Durably deletes one of the two files, if it exists. */
    public static void delete(Config config, String file) throws IOException {
        if (Files.deleteIfExists(config.dataDir().resolve(file))) {
            Directories.force(config.dataDir());
        }
    }
}
