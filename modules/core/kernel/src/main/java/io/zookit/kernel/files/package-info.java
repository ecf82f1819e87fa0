/** Durable changes of the files in the data directories. */
@NullMarked
package io.zookit.kernel.files;

import org.jspecify.annotations.NullMarked;
