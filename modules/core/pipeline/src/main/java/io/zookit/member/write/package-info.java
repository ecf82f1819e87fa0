/** The way of a write to the leader: from a local client, or from a learner. */
@NullMarked
package io.zookit.member.write;

import org.jspecify.annotations.NullMarked;
