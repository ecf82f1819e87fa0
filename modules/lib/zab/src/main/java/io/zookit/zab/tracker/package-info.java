/** The other servers: who votes, what they have reported, and how far each learner is synchronized. */
@NullMarked
package io.zookit.zab.tracker;

import org.jspecify.annotations.NullMarked;
