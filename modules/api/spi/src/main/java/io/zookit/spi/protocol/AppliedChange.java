package io.zookit.spi.protocol;

import io.zookit.model.Stat;
import org.jspecify.annotations.Nullable;

/**
 * One change of an {@link ExtendedWrite}, as it was committed. This is a preview API.
 *
 * @param path the path of the znode, with its sequence number if it was created with one
 * @param data a copy of the data that was written; empty for none, and after a delete
 * @param stat the stat directly after a create or setData; {@code null} after a delete
 */
public record AppliedChange(
        String path, byte[] data, @Nullable Stat stat) {}
