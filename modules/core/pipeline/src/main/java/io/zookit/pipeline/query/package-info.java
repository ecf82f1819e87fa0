/** Operators' queries about sessions, locks and load, which any member relays to any other. */
@NullMarked
package io.zookit.pipeline.query;

import org.jspecify.annotations.NullMarked;
