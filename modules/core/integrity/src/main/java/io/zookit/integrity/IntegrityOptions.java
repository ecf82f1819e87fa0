package io.zookit.integrity;

import io.zookit.wire.MemberRecord;
import io.zookit.wire.MembershipText;

/**
 * The configuration that determines what counts as damage, and what follows from it.
 *
 * @param members the number of configured voters, including this server in any role. It is 0
 *     if the server is standalone or its consensus cannot repair it
 * @param autoRepair whether a member sets damaged data aside by itself
 */
public record IntegrityOptions(int members, boolean autoRepair) {
    public boolean isMember() {
        return members > 0;
    }

    /** Returns whether another voter exists from which this server could copy the data. */
    public boolean hasPeers(MemberRecord record) {
        return members > 1
                || (isMember()
                        && MembershipText.parse(record.membership()).voters().size() > 1);
    }

    /** Returns what follows the loss of state, or what the operator can do, as sentences without the final period. */
    public String remedy(MemberRecord record, boolean isInDatabase) {
        if (isInDatabase) {
            return "Restore a current backup of the database. If there is none, zkTool.sh salvage CONFIG continues with the readable data and keeps the old copy";
        }
        return remedyForDamage(record)
                + (record.hasDiverged()
                        ? ""
                        : ". If these files are a restored copy of a running server, accept them with zkTool.sh salvage --restored CONFIG");
    }

    private String remedyForDamage(MemberRecord record) {
        if (hasPeers(record)) {
            return "The member serves no clients and does not vote. "
                    + (autoRepair
                            ? "Once the other members have a leader that continues its log, it moves its data to data.until-TIME and copies theirs"
                            : "Because repair.auto is false, stop it and run zkTool.sh resync CONFIG");
        }
        return "Restore the corrupt file from a current copy. If there is none, zkTool.sh "
                + (isMember() ? "force-quorum" : "salvage")
                + " CONFIG continues with the readable data and keeps the old files";
    }
}
