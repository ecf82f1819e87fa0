package io.zookit.differential;

import java.util.Locale;

/**
 * The intentional differences in how a whole configuration file is interpreted. docs/reference/compatibility.md lists
 * those that can affect a migration.
 */
enum FileDeviation {
    /** The few properties without a prefix, such as jute.maxbuffer, may be set in the file. */
    PROPERTIES_WITHOUT_PREFIX,
    /** Trailing whitespace on a server line is not part of the port. */
    BLANKS_BEHIND_SERVER_LINES,
    /** A byte-order mark is not part of the first key. */
    MARKED_ENCODINGS,
    /** The file may allow several addresses for a server. */
    SEVERAL_ADDRESSES,
    /** A single server line specifies the client address even if there is no myid file. */
    CLIENTS_OF_A_SERVER_ALONE;

    /** Returns the name in the compatibility table. */
    String id() {
        return name().toLowerCase(Locale.ENGLISH).replace('_', '-');
    }
}
