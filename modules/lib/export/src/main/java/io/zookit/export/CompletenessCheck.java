package io.zookit.export;

/**
 * Checks that a file in JSON Lines was not cut short. It is complete if the closing record is its last record, whatever was edited above.
 *
 * <p>A closing record elsewhere proves nothing by its position, because the file may have been shuffled and then cut. Its checksum must then
 * show that the file starts with exactly the exported paths, as it does after it was shuffled, or after lines were appended.
 */
final class CompletenessCheck {
    private long checksum;
    private long lastRecordLine;
    private long closingLine;
    private String exportedChecksum = "";
    private boolean hasExportedPaths;

    void addZnode(String relativePath, long line) {
        checksum += JsonFormat.checksum(relativePath);
        recordEnded(line);
    }

    void addClosing(String recordedChecksum, long line) {
        if (closingLine > 0) {
            throw new ExportException(
                    line, "repeats the closing record of line " + closingLine + "; a file can hold only one export");
        }
        closingLine = line;
        exportedChecksum = recordedChecksum;
        recordEnded(line);
    }

    private void recordEnded(long line) {
        lastRecordLine = line;
        hasExportedPaths |= closingLine > 0 && exportedChecksum.equals(Long.toString(checksum));
    }

    /** @throws ExportException if the file may be incomplete */
    void finish() {
        if (closingLine == 0) {
            throw new ExportException(
                    lastRecordLine,
                    "is the last record, but not the closing record, so the file may have been cut short."
                            + " If it is complete, append the line {\"" + JsonFormat.CLOSING + "\":\""
                            + JsonFormat.CLOSING_VALUE + "\"}");
        }
        if (closingLine != lastRecordLine && !hasExportedPaths) {
            throw new ExportException(
                    closingLine,
                    "is the closing record, but not the last record, so the file may have been cut short."
                            + " If it is complete, move that line to the end");
        }
    }
}
