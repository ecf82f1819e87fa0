/**
 * The workload and the reference model for ClickHouse Keeper's operations. The model follows Keeper's rules and shares
 * no code with the {@code protocol-keeper} plugin or the server's tree.
 */
@NullMarked
package io.zookit.simulator.keeper;

import org.jspecify.annotations.NullMarked;
