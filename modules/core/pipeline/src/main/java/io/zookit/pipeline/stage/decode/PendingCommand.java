package io.zookit.pipeline.stage.decode;

import io.zookit.monitoring.fourletter.FourLetterCommand;
import io.zookit.pipeline.connection.ClientConnection;

/** A pending four-letter command and the connection that sent it. Nothing else is read from that connection. */
public record PendingCommand(ClientConnection connection, FourLetterCommand command) {}
