/** The Unix domain socket through which the tools on the same machine reach a running server. */
@NullMarked
package io.zookit.server.local;

import org.jspecify.annotations.NullMarked;
