/** The role and the options of a member, and its means to exchange requests and attributes with the others. */
@NullMarked
package io.zookit.pipeline.member.state;

import org.jspecify.annotations.NullMarked;
