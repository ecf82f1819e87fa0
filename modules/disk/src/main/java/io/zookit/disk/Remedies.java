package io.zookit.disk;

/** Recovery hints for operators, appended to the messages that report corruption. */
public final class Remedies {
    /** The hint for a corrupt log. */
    public static final String LOG =
            "nothing was changed. In an ensemble, move this server's data and log directories away and start it"
                    + " again: it gets everything from the others. Alone, restore the file from a backup, or move away this and all"
                    + " newer log files, which loses their transactions";

    /** The hint for a corrupt snapshot. */
    public static final String SNAPSHOT =
            "an older snapshot and the log replace it if they are complete; otherwise restore the file from a backup";

    /** The hint for a corrupt value file. */
    public static final String VALUE =
            "restore the file from a backup; in an ensemble, move this server's data and log directories"
                    + " away and start it again: it gets everything from the others";

    private Remedies() {}
}
