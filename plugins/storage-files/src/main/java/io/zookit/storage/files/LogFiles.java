package io.zookit.storage.files;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The current list of log files, oldest first. Thread-safe; no method performs I/O. */
final class LogFiles {
    private volatile List<LogFile> all;

    LogFiles(List<LogFile> found) {
        all = List.copyOf(found);
    }

    /** Returns an immutable snapshot of the list. */
    List<LogFile> all() {
        return all;
    }

    synchronized void add(LogFile newest) {
        List<LogFile> more = new ArrayList<>(all);
        more.add(newest);
        all = List.copyOf(more);
    }

    /** Drops a file that no longer exists, and all older ones, after another process has purged the log. */
    synchronized void forget(LogFile gone) {
        all = all.stream().filter(file -> file.firstZxid() > gone.firstZxid()).toList();
    }

    /** Drops the newest file after it has been deleted. */
    synchronized void remove(LogFile newest) {
        all = all.stream().filter(file -> file != newest).toList();
    }

    /**
     * Removes the oldest file from the list, so that no reader starts with it while it is being deleted.
     *
     * @param zxid the file is removed only if its successor starts at or before this zxid
     * @return the removed file, or {@code null} if none qualifies
     */
    synchronized @Nullable LogFile takeOldestBefore(long zxid) {
        List<LogFile> before = all;
        if (before.size() < 2 || before.get(1).firstZxid() > zxid) {
            return null;
        }
        all = List.copyOf(before.subList(1, before.size()));
        return before.get(0);
    }

    /** Restores the oldest file after its deletion has failed. */
    synchronized void putBack(LogFile oldest) {
        List<LogFile> more = new ArrayList<>(all);
        more.add(0, oldest);
        all = List.copyOf(more);
    }
}
