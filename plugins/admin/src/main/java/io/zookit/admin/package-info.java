/** Serves the commands of ZooKeeper's admin server over HTTP. */
@NullMarked
package io.zookit.admin;

import org.jspecify.annotations.NullMarked;
