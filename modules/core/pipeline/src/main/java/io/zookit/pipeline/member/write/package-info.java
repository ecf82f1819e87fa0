/** The requests that learners send to the leader. */
@NullMarked
package io.zookit.pipeline.member.write;

import org.jspecify.annotations.NullMarked;
