/** The {@code ensemble} scheme, which keeps clients from connecting to the wrong ensemble. */
@NullMarked
package io.zookit.auth.ensemble;

import org.jspecify.annotations.NullMarked;
