package io.zookit.consensus.zab;

/** A thread that cannot start, as at the system's thread limit. */
final class UnstartableThread extends Thread {
    @Override
    public synchronized void start() {
        throw new OutOfMemoryError("unable to create native thread, as a test wants it");
    }
}
