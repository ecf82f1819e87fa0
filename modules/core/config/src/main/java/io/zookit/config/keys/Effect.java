package io.zookit.config.keys;

/** Describes how this server treats a known configuration key, for example whether it uses or ignores the key. */
public enum Effect {
    /** The server itself uses the key. */
    SERVER,
    /** A selected plugin may use the key, as an alias of one of its settings. */
    PLUGIN,
    /** The key is accepted for compatibility with existing files and is ignored. The server logs a note about it. */
    NONE,
    /**
     * The key requests protection that this server does not implement. Ignoring it would weaken security, so any value
     * other than the default fails startup.
     */
    REFUSED
}
