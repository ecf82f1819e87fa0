/** Encodes and decodes the extensions of an election notification. */
@NullMarked
package io.zookit.zab.vote;

import org.jspecify.annotations.NullMarked;
