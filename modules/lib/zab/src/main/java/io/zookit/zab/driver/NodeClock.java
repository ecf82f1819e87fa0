package io.zookit.zab.driver;

/** The time of the driver's last tick, and the protocol's time limits. */
public final class NodeClock {
    private final ZabSettings settings;
    private long nowMillis;

    public NodeClock(ZabSettings settings) {
        this.settings = settings;
    }

    public void advanceTo(long millis) {
        nowMillis = Math.max(nowMillis, millis);
    }

    public long nowMillis() {
        return nowMillis;
    }

    public int tickMillis() {
        return settings.timing().tick();
    }

    public long initMillis() {
        return settings.timing().init();
    }

    public long syncMillis() {
        return settings.timing().sync();
    }
}
