package io.zookit.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class WaitTest {
    @Test
    void theTextHasTheCauseEachRemedyAndWhereToFindMore() {
        assertEquals(
                "Not voting in leader elections, because this server's data is missing or incomplete: the servers [1] report data."
                        + " Remedy: Start the voters that are down. If no further voter can start, stop this server, create the file"
                        + " initialize in dataDir on it, and start it; writes that are not on the running members with data are lost."
                        + " See missing_data in docs/runbook.md, and run zkTool.sh status for a plan for the whole ensemble",
                WaitReason.MISSING_DATA.with("the servers [1] report data").text());
    }

    @Test
    void anObserverNeedsAForcedQuorumToKeepItsData() {
        assertEquals(
                "To keep the leader's data, stop this server, run zkTool.sh resync CONFIG --server ADDRESSES on it, and start it;"
                        + " writes that are not on the leader are lost. To keep this server's data, stop all members,"
                        + " run zkTool.sh force-quorum CONFIG --yes on this server, and start it; writes that are not on this server are lost.",
                WaitReason.CONFLICT_WITH_LEADER.with("").ofObserver(true).remedy());
    }
}
