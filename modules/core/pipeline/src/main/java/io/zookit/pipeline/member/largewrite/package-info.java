/** Lets only one member at a time process a write that needs much of the free memory. */
@NullMarked
package io.zookit.pipeline.member.largewrite;

import org.jspecify.annotations.NullMarked;
