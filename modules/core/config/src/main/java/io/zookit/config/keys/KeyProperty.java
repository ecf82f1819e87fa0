package io.zookit.config.keys;

/** A property that the declaration of a key can have. */
public enum KeyProperty {
    /** Apache ZooKeeper does not have the key. */
    OWN,
    /** The key is a limit that a reload applies to a running server. Plugins declare their own reloadable settings. */
    RELOADABLE,
    /** The value must be equal on all members, because a client's result would otherwise depend on its member. */
    SHARED,
    /**
     * A warning about the key blocks a migration: the server would start, but then refuse clients, or lose availability
     * or data.
     */
    BLOCKING,
    /**
     * The key is ignored, and an operator who relies on it could lose availability or data. A value other than the
     * default therefore causes a warning instead of a note.
     */
    CONSEQUENTIAL,
    /** The value is a password or its digest, and is never shown. */
    SECRET,
    /** Most installations set the key, so the configuration reference lists it first. */
    COMMON
}
