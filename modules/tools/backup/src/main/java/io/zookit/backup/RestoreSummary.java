package io.zookit.backup;

import java.util.List;

/**
 * The result of a restore.
 *
 * @param backup the contents of the file
 * @param created the number of znodes created
 * @param overwritten the number of existing znodes that were overwritten
 * @param notes differences between the restored znodes and the backup, and sessions that must be closed
 * @param warnings reasons why zxids or data versions of the original ensemble may repeat, and ancestors that were
 *     created without an ACL
 * @param marginsApplied whether zxids, and any data versions in the backup, have the requested margins
 */
public record RestoreSummary(
        BackupSummary backup,
        long created,
        long overwritten,
        List<String> notes,
        List<String> warnings,
        boolean marginsApplied) {}
