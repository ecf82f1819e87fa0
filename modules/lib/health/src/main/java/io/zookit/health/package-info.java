/** The status of an ensemble, collected from its members without a session or a quorum. */
@NullMarked
package io.zookit.health;

import org.jspecify.annotations.NullMarked;
