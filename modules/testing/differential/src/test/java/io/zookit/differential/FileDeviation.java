package io.zookit.differential;

import java.util.Locale;

/** Where a configuration file as a whole is taken differently on purpose. Each has a row with its name in docs/reference/compatibility.md. */
enum FileDeviation {
    /** The few properties without a prefix, such as jute.maxbuffer, may stand in the file. */
    PROPERTIES_WITHOUT_PREFIX,
    /** A blank at the end of a server line is none of its port. */
    BLANKS_BEHIND_SERVER_LINES,
    /** A byte-order mark is no part of the first key, and UTF-16 is read. */
    MARKED_ENCODINGS,
    /** The file may allow several addresses for a server. */
    SEVERAL_ADDRESSES,
    /** The only server line says where clients connect also when there is no myid. */
    CLIENTS_OF_A_SERVER_ALONE;

    /** How the table calls it. */
    String id() {
        return name().toLowerCase(Locale.ENGLISH).replace('_', '-');
    }
}
