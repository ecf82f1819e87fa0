/** Serves operators: four-letter and admin commands, metrics, queries, jobs and reloads. {@link io.zookit.operator.Operators} builds the parts. */
@NullMarked
package io.zookit.operator;

import org.jspecify.annotations.NullMarked;
