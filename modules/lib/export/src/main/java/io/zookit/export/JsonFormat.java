package io.zookit.export;

import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** The names and rules that the writer and the reader of JSON Lines share. */
final class JsonFormat {
    static final int VERSION = 3;

    static final String PATH = "path";
    static final String DATA = "data";
    static final String DATA_BASE64 = "dataBase64";
    static final String ACL = "acl";
    static final String COUNTER = "counter";

    /** The first field of the closing record. Its name sorts after the others, so that {@code sort} leaves the record last. */
    static final String CLOSING = "zookit";

    static final String CLOSING_VALUE = "end of export";
    static final String FORMAT = "format";
    static final String CHECKSUM = "checksum";

    static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .rootValueSeparator("")
            // The length of a line is already limited.
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonFormat() {}

    /** Returns the share of a path in the checksum. The checksum is a sum, so it is independent of the order, and grows with every path. */
    static long checksum(String relativePath) {
        CRC32C crc = new CRC32C();
        crc.update(relativePath.getBytes(StandardCharsets.UTF_8));
        return crc.getValue() + 1;
    }
}
