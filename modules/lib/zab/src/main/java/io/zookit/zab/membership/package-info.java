/** The members of an ensemble and the validation of a change, as immutable values. */
@NullMarked
package io.zookit.zab.membership;

import org.jspecify.annotations.NullMarked;
