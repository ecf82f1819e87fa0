/** Keeps the memory account up to date, shares the data limit among the voters, and closes connections when memory is exhausted. */
@NullMarked
package io.zookit.pipeline.memory.monitor;

import org.jspecify.annotations.NullMarked;
