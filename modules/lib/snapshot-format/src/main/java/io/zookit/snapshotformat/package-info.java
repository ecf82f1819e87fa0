/** Reads and writes the complete state of a server as a byte stream in Apache ZooKeeper's snapshot format. */
@NullMarked
package io.zookit.snapshotformat;

import org.jspecify.annotations.NullMarked;
