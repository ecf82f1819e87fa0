package io.zookit.damage;

import io.zookit.tck.internal.FileDamage;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;

/** How an operator has copied a data directory. A copy that takes time has some files from its start, and some from its end. */
enum FileCopy {
    OF_STOPPED_SERVER,
    OF_FROZEN_SERVER,
    FAST_LOG_FIRST,
    FAST_VALUES_FIRST,
    SLOW_LOG_FIRST,
    SLOW_VALUES_FIRST,
    ACROSS_RESTART_LOG_FIRST,
    ACROSS_RESTART_VALUES_FIRST,
    /** The copy pauses where the log ends, and the server writes past that place. */
    WITH_HOLE_IN_LOG;

    private static final int HOLE_BYTES = 600;

    /**
     * The states of one directory.
     *
     * @param start when the copy starts
     * @param soon a few writes later
     * @param later after the server has recorded further writes as durable
     * @param restarted after a snapshot, a restart and further writes
     * @param stopped after the last shutdown
     */
    record Moments(
            DirectoryImage start,
            DirectoryImage soon,
            DirectoryImage later,
            DirectoryImage restarted,
            DirectoryImage stopped) {}

    DirectoryImage of(Moments moments) {
        return switch (this) {
            case OF_STOPPED_SERVER -> moments.stopped();
            case OF_FROZEN_SERVER -> moments.later();
            case FAST_LOG_FIRST -> mix(moments.start(), moments.soon());
            case FAST_VALUES_FIRST -> mix(moments.soon(), moments.start());
            case SLOW_LOG_FIRST -> mix(moments.start(), moments.later());
            case SLOW_VALUES_FIRST -> mix(moments.later(), moments.start());
            case ACROSS_RESTART_LOG_FIRST -> mix(moments.start(), moments.restarted());
            case ACROSS_RESTART_VALUES_FIRST -> mix(moments.restarted(), moments.start());
            case WITH_HOLE_IN_LOG -> withHole(moments.start(), moments.later());
        };
    }

    private static DirectoryImage mix(DirectoryImage logsAndSnapshots, DirectoryImage values) {
        NavigableMap<String, byte[]> files = new TreeMap<>(values.files());
        files.keySet().removeIf(name -> DirectoryImage.zxid(name) >= 0);
        logsAndSnapshots.files().forEach((name, content) -> {
            if (DirectoryImage.zxid(name) >= 0) {
                files.put(name, content);
            }
        });
        return new DirectoryImage(files);
    }

    /** A file without preallocated space ends where the copy paused, so it has no hole. */
    private static DirectoryImage withHole(DirectoryImage before, DirectoryImage after) {
        NavigableMap<String, byte[]> files = new TreeMap<>(after.files());
        String log = before.newest("log");
        byte[] early = before.files().get(log);
        byte[] late = files.get(log);
        int pause = Math.min(early.length, FileDamage.usedLength(early) + HOLE_BYTES);
        byte[] copied = Arrays.copyOf(late, Math.max(late.length, pause));
        System.arraycopy(early, 0, copied, 0, pause);
        files.put(log, copied);
        return new DirectoryImage(files);
    }
}
