package io.zookit.assembly.procedures;

import java.util.List;

/**
 * An operator's shell commands, which were not written for Zookit. They run for each volume, with its path in
 * {@code $DIR} and an empty directory in {@code $SAVED}. {@code $DATA_DIR} and {@code $LOG_DIR} are the server's
 * volumes, and {@code $JAVA} finds the classes of Apache ZooKeeper.
 *
 * @param prepare saves the data, or runs before the restart that precedes a purge
 * @param change restores or deletes files
 */
record Job(Kind kind, String prepare, String change) {
    enum Kind {
        /** Replaces the data with a backup. */
        RESTORE,
        /** Restores only some files, or leaves newer ones. */
        INEXACT_RESTORE,
        RESET,
        /** Runs beside the server, which is killed right afterwards. */
        PURGE,
        /** Affects one server. */
        LOSS_OF_DATA_DIR,
        LOSS_OF_LOG_DIR
    }

    private static final String A_MONTH_PASSES = "find $DIR -exec touch -d '30 days ago' {} +";
    private static final String EMPTY_THE_VOLUME = "find $DIR -mindepth 1 ! -name myid -delete";
    private static final String ARCHIVE = "tar -C $DIR -cf $SAVED/data.tar version-2";
    private static final String UNPACK = "tar -C $DIR -xf $SAVED/data.tar";
    private static final String DATA_FILES = "\\( -name 'log.*' -o -name 'snapshot.*' \\)";

    private static final Job DELETE_BY_AGE =
            new Job(Kind.PURGE, A_MONTH_PASSES, "find $DIR/version-2 -type f -mtime +7 -delete");
    private static final Job KEEP_THREE = new Job(
            Kind.PURGE,
            "",
            "for name in log snapshot; do ls -t $DIR/version-2/$name.* | tail -n +4 | xargs rm -f; done");

    /** Leaves what a slow copy of a running server has: logs and snapshots that are older than the other files. */
    static final Job RESTORE_OF_A_SLOW_COPY = new Job(
            Kind.INEXACT_RESTORE,
            ARCHIVE,
            "find $DIR/version-2 -type f " + DATA_FILES + " -delete; " + UNPACK + " --skip-old-files");

    static final List<Job> ALL = List.of(
            new Job(Kind.RESTORE, ARCHIVE, "rm -rf $DIR/version-2; " + UNPACK),
            DELETE_BY_AGE,
            new Job(Kind.RESET, "", "rm -rf $DIR/version-2"),
            new Job(Kind.LOSS_OF_DATA_DIR, "", EMPTY_THE_VOLUME),
            new Job(Kind.RESTORE, "rsync -a $DIR/version-2/ $SAVED/", "rsync -a -c --delete $SAVED/ $DIR/version-2/"),
            new Job(Kind.PURGE, A_MONTH_PASSES, "find $DIR/version-2 -mtime +7 -prune -exec rm -rf {} +"),
            new Job(Kind.LOSS_OF_LOG_DIR, "", EMPTY_THE_VOLUME),
            new Job(Kind.INEXACT_RESTORE, ARCHIVE, UNPACK),
            new Job(
                    Kind.RESTORE,
                    "cp -r $DIR/version-2 $SAVED",
                    "mv $DIR/version-2 $SAVED/old; mv $SAVED/version-2 $DIR"),
            new Job(Kind.PURGE, A_MONTH_PASSES, "find $DIR " + DATA_FILES + " -mtime +7 -delete"),
            new Job(Kind.RESET, "", "rm -rf $DIR/version-2/*"),
            new Job(Kind.RESTORE, ARCHIVE, EMPTY_THE_VOLUME + "; " + UNPACK),
            new Job(Kind.LOSS_OF_DATA_DIR, "", "find $DIR/version-2 -name 'snapshot.*' -delete"),
            new Job(Kind.RESTORE, "tar -C $DIR -cf $SAVED/data.tar .", "rm -rf $DIR; mkdir $DIR; " + UNPACK),
            new Job(Kind.RESET, "", "mv $DIR/version-2 $DIR/version-2.bak"),
            keepEntries(10),
            new Job(
                    Kind.INEXACT_RESTORE,
                    "cp $(ls -d $DIR/version-2/* | grep -E '/(log|snapshot)[.]|Epoch$') $SAVED",
                    "rm -rf $DIR/version-2/*; cp $SAVED/* $DIR/version-2"),
            new Job(Kind.RESTORE, "rsync -a $DIR/ $SAVED/", "rsync -a -c --delete $SAVED/ $DIR/"),
            new Job(Kind.RESET, "", "find $DIR/version-2 -type f -delete"),
            new Job(Kind.LOSS_OF_LOG_DIR, "", "find $DIR/version-2 -type f -name 'log.*' -delete"),
            KEEP_THREE);

    /** The jobs that are commonly published for ZooKeeper. */
    static final List<Job> PUBLISHED = List.of(
            new Job(
                    Kind.RESTORE,
                    "find $DIR/version-2 -maxdepth 1 -type f " + DATA_FILES + " -exec cp -p {} $SAVED \\;",
                    EMPTY_THE_VOLUME + "; mkdir $DIR/version-2; find $SAVED -type f -exec cp -p {} $DIR/version-2 \\;"),
            new Job(Kind.RESTORE, ARCHIVE, "rm -f $DIR/version-2/log.* $DIR/version-2/snapshot.*; " + UNPACK),
            KEEP_THREE,
            new Job(
                    Kind.PURGE,
                    "",
                    "for name in log snapshot; do find $DIR -type f -name \"$name.*\" | xargs -r ls -t | tail -n +4 | xargs rm -f; done"),
            keepEntries(10),
            keepEntries(20),
            DELETE_BY_AGE,
            new Job(
                    Kind.PURGE,
                    "",
                    "$JAVA -XX:TieredStopAtLevel=1 org.apache.zookeeper.server.PurgeTxnLog $LOG_DIR $DATA_DIR -n 3"));

    private static Job keepEntries(int count) {
        return new Job(Kind.PURGE, "", "cd $DIR/version-2; ls -t | tail -n +" + (count + 1) + " | xargs rm -rf");
    }

    /** Returns whether the backup includes all of {@code version-2}, as opposed to the files that it names. */
    boolean savesAllFiles() {
        return kind == Kind.RESTORE || prepare.equals(ARCHIVE);
    }

    @Override
    public String toString() {
        return prepare.isEmpty() ? change : prepare + " ... " + change;
    }
}
