package io.zookit.storage.files;

import io.zookit.spi.storage.CorruptStorageException;
import io.zookit.spi.storage.StorageException;
import io.zookit.spi.storage.UnreadableStorageException;
import io.zookit.spi.storage.ValueStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which zxid directly precedes the first record of a log file when the epoch changes between two files. The log
 * format has no field for this zxid, and the records alone do not show whether the earlier epoch had more transactions.
 * The zxid is therefore kept in the storage's key-value store. Written by the log thread and read by any thread.
 */
final class LogLinks {
    static final String NAME = "logLinks";

    private static final Logger LOGGER = LoggerFactory.getLogger(LogLinks.class);

    /**
     * The maximum number of links; the oldest ones are dropped. All links are stored in one value of at most 64 KiB,
     * and each takes at most 36 bytes.
     */
    private static final int LINKS_MAX = 1_000;

    private static final int HEX = 16;

    private final ValueStore values;
    private volatile List<String> links;
    private boolean isUnsaved;

    LogLinks(ValueStore values, List<String> repairs) {
        this.values = values;
        this.links = read(values, repairs);
    }

    private static List<String> read(ValueStore values, List<String> repairs) {
        try {
            byte[] stored = values.get(NAME);
            return stored == null
                    ? List.of()
                    : new String(stored, StandardCharsets.US_ASCII).lines().toList();
        } catch (CorruptStorageException | UnreadableStorageException damaged) {
            values.put(NAME, new byte[0]);
            repairs.add(
                    damaged.getMessage() + "; members that are behind the last epoch change may receive a snapshot");
            return List.of();
        }
    }

    /** Records that one record directly follows another. Readers assume a gap without the link, so its write may fail. */
    void add(long next, long previous) {
        List<String> more = new ArrayList<>(links);
        more.add(text(next, previous));
        links = List.copyOf(more.subList(Math.max(0, more.size() - LINKS_MAX), more.size()));
        isUnsaved = true;
        trySave();
    }

    /** Writes the links that are only in memory. The server itself warns, because it saves its durable position in each new epoch too. */
    void trySave() {
        try {
            if (isUnsaved) {
                save(links);
            }
        } catch (StorageException failure) {
            LOGGER.debug("Cannot save the links of the log files: {}. Retrying later", failure.getMessage());
        }
    }

    /**
     * Drops a link from before a truncation if it contradicts the record that is now logged. This write must not fail.
     *
     * @param lastZxid the last record of the log
     * @param stateZxid the last transaction in the log or a snapshot
     */
    void dropStale(long next, long lastZxid, long stateZxid) {
        long previous = previousOf(next);
        if (previous != 0 && (previous < lastZxid || previous > stateZxid)) {
            save(links.stream()
                    .filter(link -> !link.startsWith(Long.toHexString(next) + " "))
                    .toList());
        }
    }

    private void save(List<String> kept) {
        values.put(NAME, String.join("\n", kept).getBytes(StandardCharsets.US_ASCII));
        links = kept;
        isUnsaved = false;
    }

    boolean has(long next, long previous) {
        return links.contains(text(next, previous));
    }

    /** Returns the zxid that directly precedes the given one, or 0 if no link is recorded. */
    long previousOf(long next) {
        String start = Long.toHexString(next) + " ";
        List<String> all = links;
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).startsWith(start)) {
                return Long.parseUnsignedLong(all.get(i).substring(start.length()), HEX);
            }
        }
        return 0;
    }

    private static String text(long next, long previous) {
        return Long.toHexString(next) + " " + Long.toHexString(previous);
    }
}
