/** The web console, which shows the znodes, clients, members and metrics of a server. */
@NullMarked
package io.zookit.console;

import org.jspecify.annotations.NullMarked;
