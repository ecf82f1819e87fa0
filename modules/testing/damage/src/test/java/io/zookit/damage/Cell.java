package io.zookit.damage;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One kind of damage to one file.
 *
 * @param harmless whether the other files still hold the whole state, so that the server must simply start
 */
record Cell(String file, DiskFault damage, byte[] older, boolean harmless) {
    void apply(Server server) throws IOException {
        server.disk.recover();
        damage.apply(server, file, older);
    }

    @Override
    public String toString() {
        return damage + " of " + file;
    }

    /** Crosses each kind of damage with each value, and with the logs and snapshots in each distinct position. */
    static List<Cell> allOf(DirectoryImage image, List<DirectoryImage> earlier) {
        List<String> logs = image.numbered("log");
        List<String> snapshots = image.numbered("snapshot");
        long base = DirectoryImage.zxid(image.newest("snapshot"));
        int firstNeeded = (int) logs.stream()
                        .filter(log -> DirectoryImage.zxid(log) <= base + 1)
                        .count()
                - 1;
        assertTrue(
                firstNeeded >= 2 && firstNeeded < logs.size() - 2 && snapshots.size() >= 2,
                () -> logs + " " + snapshots);
        Set<String> harmless = new TreeSet<>(
                List.of(logs.get(0), logs.get(firstNeeded - 1), snapshots.get(0), image.newest("snapshot")));
        Set<String> files = new TreeSet<>(harmless);
        files.addAll(List.of(logs.get(firstNeeded), logs.get(logs.size() - 2), image.newest("log")));
        image.files().forEach((name, content) -> {
            if (DirectoryImage.zxid(name) < 0
                    && content.length > 0
                    && !name.matches("myid|snapshot-request.*|.*\\.tmp")) {
                files.add(name);
            }
        });
        List<Cell> cells = new ArrayList<>();
        for (String file : files) {
            byte[] older = older(earlier, image, file);
            for (DiskFault damage : DiskFault.values()) {
                if (damage != DiskFault.OLDER_COPY || older.length > 0) {
                    cells.add(new Cell(file, damage, older, harmless.contains(file)));
                }
            }
        }
        return cells;
    }

    /** Returns an earlier content of a file or, if it has never changed, that of its predecessor. */
    private static byte[] older(List<DirectoryImage> earlier, DirectoryImage image, String file) {
        List<String> siblings = image.numbered(file.contains("log.") ? "log" : "snapshot");
        int index = siblings.indexOf(file);
        return earlier.stream()
                .map(each -> each.files().get(file))
                .filter(content ->
                        content != null && !Arrays.equals(content, image.files().get(file)))
                .findFirst()
                .orElse(index > 0 ? image.files().get(siblings.get(index - 1)) : new byte[0]);
    }
}
