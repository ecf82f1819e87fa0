package io.zookit.cli.rollout;

/** A step of a rollout has failed. The message gives the reason. */
class StepException extends Exception {
    private static final long serialVersionUID = 1;

    StepException(String reason) {
        super(reason);
    }
}
