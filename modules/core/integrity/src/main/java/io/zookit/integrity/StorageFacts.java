package io.zookit.integrity;

import io.zookit.wire.Fork;
import io.zookit.wire.MemberRecordStore;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a running server reports about its storage.
 *
 * @param loggedZxid the end of the history, including transactions that are durable but not applied
 * @param fork {@code null} unless the data is or was a member's
 * @param isSaveFailing whether the write of a value has failed, and no retry has succeeded since
 */
public record StorageFacts(long loggedZxid, @Nullable Fork fork, boolean isSaveFailing) {
    /** Collects the facts from memory, so that a stalled disk does not delay the report. */
    public static StorageFacts of(DataRepair repair, long appliedZxid) {
        ActiveData data = ((ReplaceableStorage) repair.storage()).data();
        long loggedZxid = Math.max(appliedZxid, data.storage().log().lastZxid());
        MemberRecordStore values = withoutDiskReads(data.values());
        return new StorageFacts(
                loggedZxid,
                values.wasMember() ? Fork.parse(values.forkMarker(), loggedZxid) : null,
                data.position().isFailing());
    }

    /** Returns a view in which a value that is not in memory is absent. */
    private static MemberRecordStore withoutDiskReads(CachedValues values) {
        Set<String> cached = values.cachedNames();
        return new MemberRecordStore(
                name -> cached.contains(name) ? values.get(name) : null, values::put, malformed -> {});
    }
}
