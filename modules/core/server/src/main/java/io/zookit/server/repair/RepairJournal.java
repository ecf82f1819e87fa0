package io.zookit.server.repair;

import io.zookit.storage.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The file {@value #FILE} in the data directory, which exists while data is being set aside. That takes several steps on up
 * to two volumes, and a member that crashes in between must not lose its membership and its epoch. The lines are the format,
 * the name of the subdirectory, and {@code NAME HEX} for each value.
 */
record RepairJournal(String subdirectory, Map<String, byte[]> values) {
    static final String FILE = Directories.REPAIR_JOURNAL;
    private static final String FORMAT = "zookit-repair-1";

    static Optional<RepairJournal> read(Path dataDir) throws IOException {
        Path file = dataDir.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        if (lines.size() < 3 || !lines.get(0).equals(FORMAT) || !SetAsideDirectories.isName(lines.get(1))) {
            throw malformed(file);
        }
        Map<String, byte[]> values = new TreeMap<>();
        for (String line : lines.subList(2, lines.size())) {
            String[] entry = line.split(" ", 2);
            if (!line.matches("[A-Za-z]+ [0-9a-f]*") || entry[1].length() % 2 != 0) {
                throw malformed(file);
            }
            values.put(entry[0], HexFormat.of().parseHex(entry[1]));
        }
        return Optional.of(new RepairJournal(lines.get(1), values));
    }

    private static IOException malformed(Path file) {
        return new IOException(file
                + " is malformed. Delete it, list all members in the configuration, and run zkTool.sh resync CONFIG");
    }

    void write(Path dataDir) throws IOException {
        List<String> lines = new ArrayList<>(List.of(FORMAT, subdirectory));
        values.forEach((name, value) -> lines.add(name + " " + HexFormat.of().formatHex(value)));
        Directories.replaceFile(dataDir, FILE, String.join("\n", lines) + "\n");
    }

    static void delete(Path dataDir) throws IOException {
        if (Files.deleteIfExists(dataDir.resolve(FILE))) {
            Directories.force(dataDir);
        }
    }
}
