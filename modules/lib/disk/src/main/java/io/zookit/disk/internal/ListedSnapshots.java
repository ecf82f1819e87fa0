package io.zookit.disk.internal;

import io.zookit.disk.DiskCalls;
import io.zookit.disk.DiskFailure;
import io.zookit.disk.PurgedFiles;
import io.zookit.disk.SnapshotsOnDisk;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A store with one file for each snapshot, named after its zxid. Thread-safe.
 *
 * <p>A listing of more than {@linkplain OldFiles#FEW a few} snapshots is reused while its oldest and newest file exist. That
 * reveals a purge by another process, and only the owner of this object adds snapshots.
 */
public abstract class ListedSnapshots extends SnapshotsOnDisk {

    protected final DiskCalls disk;
    protected final Path directory;
    protected final ZxidFiles files;
    private final NavigableMap<Long, List<String>> names = new TreeMap<>();
    private @Nullable List<Long> newestFirst;
    private ZxidFiles.@Nullable Name expected;

    protected ListedSnapshots(ZxidFiles files) {
        this.disk = files.disk();
        this.directory = files.directory();
        this.files = files;
    }

    @Override
    public synchronized List<Long> zxids() {
        if (names.size() > OldFiles.FEW
                && !(exists(names.firstEntry().getValue().get(0))
                        && exists(names.lastEntry().getValue().get(0)))) {
            names.clear();
        }
        refresh();
        if (newestFirst == null) {
            newestFirst = List.copyOf(names.descendingKeySet());
        }
        return newestFirst;
    }

    /** Returns the files of a snapshot, sorted by name. Another process may have deleted them. */
    protected synchronized List<Path> paths(long zxid) {
        if (!names.containsKey(zxid)) {
            refresh();
        }
        return names.getOrDefault(zxid, List.of()).stream()
                .sorted()
                .map(directory::resolve)
                .toList();
    }

    /** Announces a file that is about to be written. */
    protected synchronized void expect(ZxidFiles.Name file) {
        addExpected();
        expected = file;
    }

    /** Lists the directory again, unless the current listing is large enough to be reused. */
    private void refresh() {
        if (names.size() <= OldFiles.FEW) {
            names.clear();
            newestFirst = null;
            files.forEach(
                    ZxidFiles.SNAPSHOT,
                    (name, zxid) ->
                            names.computeIfAbsent(zxid, _ -> new ArrayList<>(1)).add(name));
        }
        addExpected();
    }

    /** Adds the announced file to a reused listing, once that file exists. */
    private void addExpected() {
        ZxidFiles.Name file = expected;
        if (file != null && names.size() > OldFiles.FEW && exists(file.text())) {
            names.putIfAbsent(file.zxid(), List.of(file.text()));
            newestFirst = null;
            expected = null;
        }
    }

    private boolean exists(String name) {
        try {
            disk.open(directory.resolve(name), DiskCalls.Access.READ).close();
            return true;
        } catch (NoSuchFileException missing) {
            return false;
        } catch (IOException unreadable) {
            return PurgedFiles.names(disk, directory).contains(name);
        }
    }

    @Override
    public long completedMillis(long zxid) {
        List<Path> found = paths(zxid);
        try {
            return found.isEmpty() ? -1 : disk.writtenMillis(found.get(0));
        } catch (NoSuchFileException deleted) {
            forget(zxid);
            return -1;
        } catch (IOException e) {
            throw DiskFailure.ofRead("read", found.get(0), e);
        }
    }

    /** Deletes the files of a snapshot. That is durable unless it belongs to {@linkplain PurgedFiles#deleteOld a large backlog}. */
    @Override
    protected void deleteFiles(long zxid) {
        paths(zxid).forEach(file -> PurgedFiles.deleteOld(disk, file, countNewer(zxid)));
        forget(zxid);
    }

    /** Counts the snapshots after a zxid, but stops once there are more than {@link OldFiles#FEW}. */
    private synchronized int countNewer(long zxid) {
        return (int) names.tailMap(zxid, false).keySet().stream()
                .limit(OldFiles.FEW + 1)
                .count();
    }

    private synchronized void forget(long zxid) {
        names.remove(zxid);
        newestFirst = null;
    }
}
