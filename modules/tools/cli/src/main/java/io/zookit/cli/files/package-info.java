/** The commands that read single log and snapshot files, with the same output as Apache ZooKeeper's tools. */
@NullMarked
package io.zookit.cli.files;

import org.jspecify.annotations.NullMarked;
