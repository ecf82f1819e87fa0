/**
 * The encodings of ZooKeeper's protocols.
 * <pre>
 * JuteReader / JuteWriter                              primitives, strings, buffers, vectors
 * ConnectRequest / ConnectResponse, ReplyHeader, Xid   client handshake and response header
 * TxnCodec                                             transactions, as logged and sent to learners
 * ElectionGreeting / ElectionNotification              messages on the election port
 * QuorumMessage / QuorumCodec                          messages between a leader and its learners
 * BlockEncoder / BlockDecoder, LeafRecord              snapshot blocks, as stored and sent between members
 * </pre>
 * Decoding any input either returns a value or throws {@link io.zookit.wire.WireFormatException}. Lengths are checked
 * against the available bytes before memory is allocated.
 */
@NullMarked
package io.zookit.wire;

import org.jspecify.annotations.NullMarked;
