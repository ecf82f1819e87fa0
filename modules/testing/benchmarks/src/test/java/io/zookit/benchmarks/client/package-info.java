/** The workloads that use Apache ZooKeeper's Java client and Curator. */
@NullMarked
package io.zookit.benchmarks.client;

import org.jspecify.annotations.NullMarked;
