/** The format of exported subtrees. Start with {@link io.zookit.export.ExportReader} and {@link io.zookit.export.ExportWriter}. */
@NullMarked
package io.zookit.export;

import org.jspecify.annotations.NullMarked;
