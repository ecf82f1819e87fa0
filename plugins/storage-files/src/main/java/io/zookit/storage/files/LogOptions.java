package io.zookit.storage.files;

/**
 * Settings of the transaction log.
 *
 * @param growthBytes the increment by which a log file is extended ahead of its entries
 * @param force whether a sync flushes the file to the disk
 * @param syncWarningMillis the sync duration above which a warning is logged
 * @param fileBytesMax the size above which the next sync starts a new file
 */
record LogOptions(long growthBytes, boolean force, long syncWarningMillis, long fileBytesMax) {}
