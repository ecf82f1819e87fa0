package io.zookit.pipeline.member.digest;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tree digests at the latest zxids that are multiples of 8, 64, 512 and so on. Members take their samples at different
 * moments, but have one of these zxids in common at any write rate. Not thread-safe.
 */
public final class DigestSamples {
    static final int INTERVAL = 8;

    /** With the current digest, the text of this many samples fits into one member attribute. */
    private static final int LEVELS = 6;

    private static final int HEX = 16;
    private static final Pattern SAMPLE = Pattern.compile("([0-9a-f]{1,16}):([0-9a-f]{1,16})");

    private final long[] zxids = new long[LEVELS];
    private final long[] digests = new long[LEVELS];

    /** Creates an instance without samples. */
    public DigestSamples() {}

    void add(long zxid, long digest) {
        long interval = INTERVAL;
        for (int level = 0; level < LEVELS && (zxid & (interval - 1)) == 0; level++) {
            zxids[level] = zxid;
            digests[level] = digest;
            interval *= INTERVAL;
        }
    }

    public void clear() {
        Arrays.fill(zxids, 0);
    }

    /** Returns the samples and the current digest, by zxid. */
    public NavigableMap<Long, Long> with(long currentZxid, long currentDigest) {
        NavigableMap<Long, Long> all = new TreeMap<>();
        for (int level = 0; level < LEVELS && zxids[level] != 0; level++) {
            all.put(zxids[level], digests[level]);
        }
        all.put(currentZxid, currentDigest);
        return all;
    }

    public static String format(Map<Long, Long> samples) {
        StringJoiner text = new StringJoiner(" ");
        samples.forEach((zxid, digest) -> text.add(Long.toHexString(zxid) + ":" + Long.toHexString(digest)));
        return text.toString();
    }

    /** Parses the result of {@link #format}, and skips anything else. */
    public static NavigableMap<Long, Long> parse(String text) {
        NavigableMap<Long, Long> samples = new TreeMap<>();
        Matcher sample = SAMPLE.matcher(text);
        while (sample.find()) {
            samples.put(Long.parseUnsignedLong(sample.group(1), HEX), Long.parseUnsignedLong(sample.group(2), HEX));
        }
        return samples;
    }
}
