/** Serves operators: four-letter and admin commands, metrics, queries, jobs and reloads. {@link io.zookit.pipeline.operator.Operators} builds the parts. */
@NullMarked
package io.zookit.pipeline.operator;

import org.jspecify.annotations.NullMarked;
