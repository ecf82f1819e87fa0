/** Load by path, client and user, slow requests, and the sessions behind locks. */
@NullMarked
package io.zookit.diagnostics;

import org.jspecify.annotations.NullMarked;
