/**
 * The operations of the client protocol. Each has one class that decodes its request, validates it, and writes its
 * response. {@link io.zookit.operation.Operations} is the registry.
 *
 * <ul>
 *   <li>{@code Operation.decode} parses the request body, on a transport thread.
 *   <li>{@code ReadOperation.respond} serves a read, on the state thread.
 *   <li>{@code WriteOperation.prepare} turns a write into a transaction, on the state thread.
 *   <li>{@code WriteOperation.writeResponse} writes the response, after the transaction has been applied.
 * </ul>
 */
@NullMarked
package io.zookit.operation;

import org.jspecify.annotations.NullMarked;
