/** Fixtures that the project's own tests share. They are not part of the API. */
@NullMarked
package io.zookit.tck.internal;

import org.jspecify.annotations.NullMarked;
