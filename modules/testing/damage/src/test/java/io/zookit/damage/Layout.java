package io.zookit.damage;

/** The storages, of which three keep their log in a directory of its own. */
enum Layout {
    MAPDB("mapdb", ""),
    MAPDB_SPLIT("mapdb", "txn"),
    FILES("files", "txn"),
    ENCRYPTED("encrypted+mapdb", ""),
    ENGINE(FileEngine.ID, "txn");

    final String storage;
    final String logDirectory;

    Layout(String storage, String logDirectory) {
        this.storage = storage;
        this.logDirectory = logDirectory;
    }
}
