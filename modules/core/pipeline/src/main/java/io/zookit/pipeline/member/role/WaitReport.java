package io.zookit.pipeline.member.role;

import io.zookit.integrity.DataRepair;
import io.zookit.memberstatus.WaitMessage;
import io.zookit.spi.ServerClock;
import io.zookit.wire.Wait;
import io.zookit.wire.WaitReason;
import java.util.EnumMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds and logs the reason why this member does not serve. Only the consensus writes, from one thread at a time; any thread may read. */
public final class WaitReport {
    private static final Logger LOG = LoggerFactory.getLogger(WaitReport.class);
    private static final long REPEAT_MILLIS = 30_000;

    private final DataRepair repair;
    private final ServerClock clock;
    private final Map<WaitReason, Long> nextLogMillis = new EnumMap<>(WaitReason.class);
    private volatile Wait ofConsensus = Wait.ELECTING;

    public WaitReport(DataRepair repair, ServerClock clock) {
        this.repair = repair;
        this.clock = clock;
    }

    /** Returns the reason, which is meaningful only while the member does not serve. A repair precedes any election. */
    public Wait current() {
        return repair.state().awaitsRepair() ? repair.obstacle() : ofConsensus;
    }

    /** Records a report of the consensus, and logs the current reason unless it was logged recently. */
    public void update(Wait reported) {
        ofConsensus = reported;
        Wait wait = current();
        long now = clock.monotonicMillis();
        if (now < nextLogMillis.getOrDefault(wait.reason(), now)) {
            return;
        }
        nextLogMillis.put(wait.reason(), now + REPEAT_MILLIS);
        String text = WaitMessage.of(wait) + (wait.logDetail().isEmpty() ? "" : ". " + wait.logDetail());
        switch (wait.reason()) {
            case ELECTING, SYNCHRONIZING -> LOG.info("{}", text);
            case CONFLICT_WITH_LEADER,
                    CONFLICT_WITHOUT_LEADER,
                    REPAIR_NOT_AUTOMATIC,
                    REPAIR_BLOCKED,
                    REPAIR_WOULD_LOSE_DATA -> LOG.error("{}", text);
            default -> LOG.warn("{}", text);
        }
    }

    /** Ends the wait, because the member has a role. */
    public void clear() {
        ofConsensus = Wait.ELECTING;
        nextLogMillis.clear();
    }
}
