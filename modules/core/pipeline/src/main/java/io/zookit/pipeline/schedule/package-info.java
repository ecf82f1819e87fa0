/** Carries requests to the state thread, and shares that thread among the connections. */
@NullMarked
package io.zookit.pipeline.schedule;

import org.jspecify.annotations.NullMarked;
