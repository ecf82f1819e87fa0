/** Forwards requests to the leader, and matches the resulting transactions to them. */
@NullMarked
package io.zookit.pipeline.member.forward;

import org.jspecify.annotations.NullMarked;
