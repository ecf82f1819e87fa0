/** The role of a follower or an observer. Its state ends with the role. */
@NullMarked
package io.zookit.zab.learner;

import org.jspecify.annotations.NullMarked;
