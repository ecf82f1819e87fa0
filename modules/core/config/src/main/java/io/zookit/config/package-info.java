/**
 * Combines {@code zoo.cfg}, command-line arguments and system properties into one immutable
 * {@link io.zookit.config.Config}.
 *
 * <p>{@code ConfigSource} reads the input, {@code PropertiesParser} parses the file, and {@code Entries} merges its
 * entries with the system properties. The configuration provides typed accessors and plugin settings, and reports all
 * problems at once.
 *
 * <p>Start reading at {@link io.zookit.config.Config}. Every known key is listed in
 * {@link io.zookit.config.keys.KeyCatalogue}.
 */
@NullMarked
package io.zookit.config;

import org.jspecify.annotations.NullMarked;
