package io.zookit.spi;

/**
 * The kinds of plugin that make up a server. A later minor version may add kinds. Adding a kind does not break existing
 * plugins, because the server never passes a value of this enum to a plugin.
 */
public enum PluginKind {
    /** Transfers bytes between clients and the request pipeline. Exactly one is selected. */
    TRANSPORT("transport"),
    /** Decides when a transaction is committed. Exactly one is selected. */
    CONSENSUS("consensus"),
    /** Stores the transaction log, the snapshots and a few small values. Exactly one is selected. */
    STORAGE("storage"),
    /** Authenticates clients. Several can be selected, and they are consulted in the configured order. */
    AUTH("auth"),
    /** Detects sessions that have timed out. Exactly one is selected. */
    SESSION("session"),
    /** Exports metrics. Any number can be selected, including none. */
    METRICS("metrics"),
    /**
     * Provides an administration interface, with access to all data. Any number can be selected, including none.
     */
    MANAGEMENT("management"),
    /** Adds operations to the client protocol. Any number can be selected, including none. Preview. */
    PROTOCOL("protocol"),
    /** Restricts access in addition to ACLs. Any number can be selected, including none, and each can deny a request. */
    AUTHORIZATION("authorization");

    private final String word;

    PluginKind(String word) {
        this.word = word;
    }

    /**
     * Returns the name of this kind in configuration keys: {@code plugin.<word>} selects a plugin, and
     * {@code <word>.<id>.<name>} is a plugin setting.
     */
    public String word() {
        return word;
    }
}
