/** The digests of the tree at recent zxids. */
@NullMarked
package io.zookit.pipeline.digest;

import org.jspecify.annotations.NullMarked;
