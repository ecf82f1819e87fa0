/** Writes saved znodes to a live tree without losing concurrent writes, and deletes subtrees. */
@NullMarked
package io.zookit.subtree;

import org.jspecify.annotations.NullMarked;
