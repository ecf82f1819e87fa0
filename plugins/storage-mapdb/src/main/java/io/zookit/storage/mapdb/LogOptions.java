package io.zookit.storage.mapdb;

/**
 * Settings of the transaction log.
 *
 * @param segmentBytes the size of a segment; a batch that exceeds it gets a larger segment
 * @param forceSync whether a sync flushes to the disk rather than only to the operating system
 * @param syncWarningMillis the sync duration above which a warning is logged
 */
record LogOptions(long segmentBytes, boolean forceSync, long syncWarningMillis) {}
