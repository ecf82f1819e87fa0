package io.zookit.config.keys;

/** The mapping of a key to a system property, and the precedence between the two, as in Apache ZooKeeper 3.9. */
public enum Spelling {
    /** Valid only in the configuration file and the command-line arguments. A system property has no effect. */
    FILE,
    /**
     * Also valid as {@code -Dzookeeper.<name>}. The file takes precedence, because Apache ZooKeeper overwrites the
     * property with the file's value.
     */
    PREFIXED,
    /**
     * Also valid as {@code -D<name>}, without a prefix. The property takes precedence, because it is the only form that
     * Apache ZooKeeper reads. Zookit also accepts the key in the file.
     */
    BARE
}
