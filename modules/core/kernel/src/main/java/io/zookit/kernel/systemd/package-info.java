/** The startup notification for systemd, which the server and the gateway share. */
@NullMarked
package io.zookit.kernel.systemd;

import org.jspecify.annotations.NullMarked;
