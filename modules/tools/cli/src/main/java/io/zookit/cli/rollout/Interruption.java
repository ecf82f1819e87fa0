package io.zookit.cli.rollout;

/** Thrown to leave a rollout after Ctrl-C. Unlike a failure, it starts no rollback. */
final class Interruption extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Interruption() {
        super("the rollout was interrupted.");
    }
}
