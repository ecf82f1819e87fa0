package io.zookit.pipeline.operator;

import io.zookit.json.JsonWriter;
import io.zookit.model.Zxid;
import io.zookit.spi.storage.Storage;
import io.zookit.wire.MemberQuery;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges this member's snapshots and logs for an operator. Its output is a JSON object that describes the remaining files.
 *
 * @param retain keeps a number of snapshots, and deletes the older files
 * @param takeSnapshot takes a snapshot even if free space is low, ends the log file, and returns the zxid
 */
public record PurgeJob(IntConsumer retain, Storage storage, LongSupplier takeSnapshot) implements MemberJob {
    private static final Logger LOG = LoggerFactory.getLogger(PurgeJob.class);

    @Override
    public void run(MemberQuery query, Output output) {
        boolean reclaims = query.kind() == MemberQuery.Kind.RECLAIM;
        int retained = reclaims ? 1 : Math.clamp(query.argument(), 1, Integer.MAX_VALUE);
        retain.accept(retained);
        long snapshotZxid = 0;
        if (reclaims) {
            // The first purge has made room for the snapshot.
            snapshotZxid = takeSnapshot.getAsLong();
            retain.accept(retained);
        }
        List<String> remaining =
                storage.snapshots().zxids().stream().map(Zxid::text).toList();
        long firstZxid = storage.log().firstZxid();
        LOG.info(
                "Purged for an operator: snapshots {} and {} remain",
                remaining,
                firstZxid == 0 ? "no log" : "the log from " + Zxid.text(firstZxid));
        Map<String, ?> result = Map.of(
                "configured_retention",
                retained == MemberQuery.CONFIGURED_RETENTION,
                "snapshots",
                remaining,
                "log_from",
                firstZxid == 0 ? "nowhere" : Zxid.text(firstZxid),
                "log_precedes_snapshot",
                firstZxid != 0 && firstZxid <= snapshotZxid);
        output.write(JsonWriter.text(result, JsonWriter.Style.ASCII).getBytes(StandardCharsets.UTF_8));
    }
}
