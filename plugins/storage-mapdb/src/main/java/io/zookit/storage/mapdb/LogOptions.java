package io.zookit.storage.mapdb;

/**
 * Settings of the transaction log.
 *
 * @param growthBytes the limit of the preallocated space, and of the part of a segment that a truncation copies
 * @param segmentBytesMax the size limit of a segment; a batch that exceeds it gets a larger segment
 * @param forceSync whether a sync flushes to the disk rather than only to the operating system
 * @param syncWarningMillis the sync duration above which a warning is logged
 */
record LogOptions(long growthBytes, long segmentBytesMax, boolean forceSync, long syncWarningMillis) {}
