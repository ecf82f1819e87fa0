package io.zookit.client;

import io.zookit.model.Stat;
import java.util.Map;

/**
 * The children of a znode with their stats, all as of one point in time.
 *
 * @param children the stat of each child by name, in no particular order
 * @param stat the stat of the parent
 */
public record ChildStats(Map<String, Stat> children, Stat stat) {}
