/** A remote byte storage on PostgreSQL. */
@NullMarked
package io.zookit.storage.postgres;

import org.jspecify.annotations.NullMarked;
