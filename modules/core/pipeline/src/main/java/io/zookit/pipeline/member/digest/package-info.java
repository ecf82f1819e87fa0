/** Compares the tree digest with those of the other members, and decides who has diverged. */
@NullMarked
package io.zookit.pipeline.member.digest;

import org.jspecify.annotations.NullMarked;
