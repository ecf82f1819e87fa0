package io.zookit.history;

import io.zookit.model.EphemeralOwner;
import io.zookit.model.PersistedStat;
import io.zookit.model.Zxid;
import io.zookit.subtree.DataDiff;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the results of history queries to the JSON fields of the HTTP API and the command line. Zxids are strings,
 * because JavaScript would round them.
 */
public final class HistoryFields {
    private static final int DIFF_LINES_MAX = 200;

    private HistoryFields() {}

    /** Returns the fields of a range. */
    public static Map<String, @Nullable Object> of(HistoryRange range) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("fromZxid", Zxid.text(range.fromZxid()));
        fields.put("fromTime", range.fromTime() < 0 ? null : range.fromTime());
        fields.put("toZxid", Zxid.text(range.toZxid()));
        fields.put("toTime", range.toTime() < 0 ? null : range.toTime());
        fields.put("gaps", range.gaps().stream().map(HistoryFields::of).toList());
        return fields;
    }

    private static Map<String, String> of(HistoryRange.Gap gap) {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("afterZxid", Zxid.text(gap.afterZxid()));
        fields.put("untilZxid", Zxid.text(gap.untilZxid()));
        return fields;
    }

    /**
     * Returns the fields of changes in reverse order, each with a diff of limited length.
     *
     * @param withData whether to add the data before each change, which may have existed only inside a multi
     */
    public static List<Map<String, @Nullable Object>> newestFirst(List<ZnodeChange> changes, boolean withData) {
        List<Map<String, @Nullable Object>> rows = new ArrayList<>();
        for (ZnodeChange change : changes.reversed()) {
            Map<String, @Nullable Object> fields = of(change, change.diff(DIFF_LINES_MAX));
            PastZnode before = change.before();
            if (withData && before != null) {
                fields.put("dataBefore", base64(before));
            }
            rows.add(fields);
        }
        return rows;
    }

    private static @Nullable String base64(PastZnode znode) {
        return znode.data() == null ? null : Base64.getEncoder().encodeToString(znode.data());
    }

    /** Returns the fields of a change. */
    public static Map<String, @Nullable Object> of(ZnodeChange change, DataDiff diff) {
        PastZnode before = change.before();
        PastZnode after = change.after();
        PastZnode known = after != null ? after : before;
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("zxid", Zxid.text(change.header().zxid()));
        fields.put("time", change.header().timeMillis());
        fields.put("session", "0x" + Long.toHexString(change.header().sessionId()));
        fields.put("operation", change.operation());
        fields.put("multi", change.inMulti());
        fields.put("path", change.path());
        fields.put("type", known == null ? null : known.type());
        fields.put("version", known == null ? null : known.stat().version());
        fields.put("bytesBefore", before == null ? null : before.dataBytes());
        fields.put("bytesAfter", after == null ? null : after.dataBytes());
        fields.put("aclBefore", before == null ? null : HistoryText.acl(before.acl()));
        fields.put("aclAfter", after == null ? null : HistoryText.acl(after.acl()));
        fields.put("diff", diff.lines());
        fields.put("binary", diff.binary());
        fields.put("diffTruncated", diff.truncated());
        return fields;
    }

    /** Returns the fields of a znode. */
    public static Map<String, @Nullable Object> of(PastZnode znode) {
        PersistedStat stat = znode.stat();
        long owner = stat.ephemeralOwner();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("path", znode.path());
        fields.put("data", base64(znode));
        fields.put("acl", HistoryText.acl(znode.acl()));
        fields.put("type", znode.type());
        fields.put("ttlMillis", EphemeralOwner.isTtl(owner) ? EphemeralOwner.ttlMillis(owner) : null);
        fields.put("session", znode.isEphemeral() ? "0x" + Long.toHexString(owner) : null);
        fields.put("version", stat.version());
        fields.put("counter", stat.cversion());
        fields.put("czxid", Zxid.text(stat.czxid()));
        fields.put("mzxid", Zxid.text(stat.mzxid()));
        fields.put("ctime", stat.ctime());
        fields.put("mtime", stat.mtime());
        return fields;
    }

    /** Returns the fields of a deletion. */
    public static Map<String, @Nullable Object> of(Deletion deletion) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("firstZxid", Zxid.text(deletion.firstZxid()));
        fields.put("lastZxid", Zxid.text(deletion.lastZxid()));
        fields.put("time", deletion.firstTime());
        fields.put("session", "0x" + Long.toHexString(deletion.sessionId()));
        fields.put("znodes", deletion.znodes());
        fields.put("root", deletion.root());
        return fields;
    }

    /** Returns the fields of summarized deletions. */
    public static Map<String, @Nullable Object> of(RankedDeletions.Group group) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("parent", group.parent());
        fields.put("deletions", group.deletions());
        fields.put("znodes", group.znodes());
        return fields;
    }
}
