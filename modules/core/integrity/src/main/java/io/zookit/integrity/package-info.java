/** Detection and repair of damaged data, for any storage plugin. */
@NullMarked
package io.zookit.integrity;

import org.jspecify.annotations.NullMarked;
