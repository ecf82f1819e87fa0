/**
 * The single-threaded {@code selector} transport. One cycle of its thread:
 *
 * <pre>
 *   wait ─► readable connections, one read each ─► tasks ─► batchEnded ─► one write per touched connection ─► wait
 * </pre>
 * {@link io.zookit.transport.selector.SelectorLoop} is that thread, and
 * {@link io.zookit.transport.selector.SelectorConnection} implements reading, writing and the close sequence.
 */
@NullMarked
package io.zookit.transport.selector;

import org.jspecify.annotations.NullMarked;
