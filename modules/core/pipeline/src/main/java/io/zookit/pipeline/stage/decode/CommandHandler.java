package io.zookit.pipeline.stage.decode;

import io.zookit.monitoring.fourletter.FourLetterCommand;
import io.zookit.monitoring.fourletter.FourLetterCommands;
import io.zookit.pipeline.connection.ClientConnection;
import io.zookit.pipeline.thread.TimedTask;

/** Serves the connections that begin with a four-letter command instead of a frame. */
public interface CommandHandler extends TimedTask {
    /** Returns the commands that are recognized. */
    FourLetterCommands commands();

    /** Starts a command, and closes its connection after the response. Called on the state thread. */
    void submit(ClientConnection connection, FourLetterCommand command);

    /** Returns whether a response to the connection is in progress. Called on the state thread. */
    boolean isResponding(ClientConnection connection);

    /** Continues the responses in progress. */
    @Override
    default void run(long nowMillis) {}
}
