/** Makes a pipeline the member of an ensemble. {@link io.zookit.member.Member} builds the parts. */
@NullMarked
package io.zookit.member;

import org.jspecify.annotations.NullMarked;
