package io.zookit.client;

/** Runs a session on an I/O thread and its callbacks on a {@link CallbackThread}. */
final class ThreadedExecutor implements SessionExecutor {
    private final SocketDriver driver;
    private final CallbackThread callbacks;
    private final Thread thread;

    ThreadedExecutor(SocketDriver driver, CallbackThread callbacks) {
        this.driver = driver;
        this.callbacks = callbacks;
        thread = new Thread(driver, "zookit-client-io");
        thread.setDaemon(true);
    }

    @Override
    public void start() {
        thread.start();
    }

    @Override
    public void execute(Runnable task) {
        driver.execute(task);
    }

    @Override
    public void later(Runnable task) {
        driver.execute(() -> callbacks.later(task));
    }

    @Override
    public boolean isCallbackThread() {
        return callbacks.isCurrent();
    }

    @Override
    public void direct(Runnable task) {
        driver.execute(() -> callbacks.direct(task));
    }

    @Override
    public boolean isIoThread() {
        return Thread.currentThread() == thread;
    }

    @Override
    public void awaitTermination(long timeoutMillis) {
        try {
            thread.join(timeoutMillis);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        callbacks.close();
    }
}
