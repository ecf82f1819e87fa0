package io.zookit.subtree;

/**
 * The options of a {@link SubtreeWriter}.
 *
 * @param withAcls whether saved ACLs are compared and written; otherwise new znodes are open to everyone
 * @param versionMargin the amount added to the data version of each znode that was ever modified
 * @param dryRun whether to check the permissions instead of writing
 */
public record WriteOptions(Mode mode, boolean withAcls, int versionMargin, boolean dryRun) {
    /** The treatment of existing znodes. */
    public enum Mode {
        /** Leaves them alone. */
        CREATE_MISSING,
        /** Replaces data and ACLs that differ. */
        OVERWRITE,
        /** Also raises their data versions. */
        OVERWRITE_WITH_VERSIONS
    }
}
