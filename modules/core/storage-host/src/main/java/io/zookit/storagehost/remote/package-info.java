/** The lease, the fencing and the reconnects of a storage whose data is on a database server. Start at {@code LeasedDatabase}. */
@NullMarked
package io.zookit.storagehost.remote;

import org.jspecify.annotations.NullMarked;
