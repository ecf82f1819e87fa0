package io.zookit.tck;

import java.util.Arrays;
import java.util.zip.CRC32;

/** Stored bytes with their checksum. */
final class ChecksummedBytes {
    private final byte[] content;
    private final long checksum;

    ChecksummedBytes(byte[] content) {
        this.content = content.clone();
        checksum = checksum();
    }

    byte[] content() {
        return content.clone();
    }

    boolean isSound() {
        return checksum == checksum();
    }

    /** Changes the middle byte of a byte sequence, if the stored bytes contain it. */
    boolean damage(byte[] run) {
        for (int i = 0; i + run.length <= content.length; i++) {
            if (Arrays.equals(content, i, i + run.length, run, 0, run.length)) {
                content[i + run.length / 2] ^= 0x55;
                return true;
            }
        }
        return false;
    }

    private long checksum() {
        CRC32 crc = new CRC32();
        crc.update(content);
        return crc.getValue();
    }
}
