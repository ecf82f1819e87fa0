/** Forwarding of requests to the leader, and the attributes that the members of an ensemble share. */
@NullMarked
package io.zookit.pipeline.ensemble;

import org.jspecify.annotations.NullMarked;
