package io.zookit.client;

import io.zookit.model.Stat;
import java.util.Map;
import java.util.Set;

/**
 * The children of a znode with their data and stats.
 *
 * @param children the readable children by name, in no particular order. A child without data has an empty array, not {@code null}
 * @param unreadable the names of the children whose ACL denies this session READ
 * @param stat the stat of the parent
 */
public record ChildData(Map<String, Data> children, Set<String> unreadable, Stat stat) {}
