package io.zookit.disk;

/**
 * Recovery hints for operators.
 *
 * @deprecated Report only the file, the offset and the problem. The server adds the remedy that fits the loss.
 */
@Deprecated
public final class Remedies {
    /** The hint for a corrupt log. */
    public static final String LOG = "nothing was changed; run zkTool.sh verify to see what is affected";

    /** The hint for a corrupt snapshot. */
    public static final String SNAPSHOT =
            "recovery uses an older snapshot and the log if both are complete; otherwise restore the file from a"
                    + " backup";

    /** The hint for a corrupt value file. */
    public static final String VALUE = LOG;

    private Remedies() {}
}
