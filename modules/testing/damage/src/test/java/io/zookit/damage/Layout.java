package io.zookit.damage;

/** The storages, of which four keep their log in a directory of its own. */
enum Layout {
    RECORDS("mapdb", "records", ""),
    BLOCKS("mapdb", "blocks", "txn"),
    TABLE("mapdb", "table", "txn"),
    FILES("files", "records", "txn"),
    ENCRYPTED("encrypted+mapdb", "records", ""),
    ENGINE(FileEngine.ID, "records", "txn");

    final String storage;
    final String format;
    final String logDirectory;

    Layout(String storage, String format, String logDirectory) {
        this.storage = storage;
        this.format = format;
        this.logDirectory = logDirectory;
    }
}
