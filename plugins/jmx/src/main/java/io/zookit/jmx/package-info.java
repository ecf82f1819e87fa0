/** Exposes server metrics as JMX beans, under the names that Apache ZooKeeper uses. */
@NullMarked
package io.zookit.jmx;

import org.jspecify.annotations.NullMarked;
