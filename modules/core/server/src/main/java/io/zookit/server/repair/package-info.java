/** What a server has on disk. {@link io.zookit.server.repair.DataDirectory} is the entry point for the server and the tools. */
@NullMarked
package io.zookit.server.repair;

import org.jspecify.annotations.NullMarked;
