/** What a server has on disk. {@link io.zookit.server.data.DataDirectory} is the entry point for the server and the tools. */
@NullMarked
package io.zookit.server.data;

import org.jspecify.annotations.NullMarked;
