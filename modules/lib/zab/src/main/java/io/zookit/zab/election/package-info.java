/** Fast leader election, and the rules for servers that lack data. */
@NullMarked
package io.zookit.zab.election;

import org.jspecify.annotations.NullMarked;
