/** The commands that validate and document a configuration, set up a shadow, and create and install plugins. */
@NullMarked
package io.zookit.cli.config;

import org.jspecify.annotations.NullMarked;
