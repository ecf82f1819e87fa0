package io.zookit.spi.consensus;

/**
 * A request from one replica to the leader's replica, or its response. The consensus carries these messages on the
 * <em>member channel</em> without interpreting them; see {@link ConsensusEvent.SendRequest}.
 *
 * @param type {@link LeaseMessages#TYPE}, or an even number from 2000 to 2998; a response has the type of its request
 * @param body no larger than a client request; shared without copying, and must not be modified
 */
public record ChannelMessage(int type, byte[] body) {}
