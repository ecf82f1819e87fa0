/**
 * The four-letter commands. A client sends one as the first four bytes of a connection and receives a text response.
 * Monitoring tools parse the responses line by line, so labels, separators, order and number formats match ZooKeeper
 * 3.9.
 *
 * <p>{@link io.zookit.monitoring.fourletter.FourLetterCommands} is the registry. The commands read the server state through
 * {@link io.zookit.monitoring.fourletter.ServerFacts}.
 */
@NullMarked
package io.zookit.monitoring.fourletter;

import org.jspecify.annotations.NullMarked;
