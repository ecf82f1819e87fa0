/** Lets only one member at a time process a write that needs much of the free memory. */
@NullMarked
package io.zookit.member.largewrite;

import org.jspecify.annotations.NullMarked;
