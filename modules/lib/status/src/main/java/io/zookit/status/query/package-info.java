/** Queries all members of an ensemble through one client session, and merges their results. The tool and the console share this code. */
@NullMarked
package io.zookit.status.query;

import org.jspecify.annotations.NullMarked;
