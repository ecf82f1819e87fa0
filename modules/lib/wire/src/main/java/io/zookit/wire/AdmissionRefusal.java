package io.zookit.wire;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Why a leader or an observer master lets a connected server wait without data. Both servers log the explanation, and {@code status} shows it. */
public enum AdmissionRefusal {
    UNLISTED(
            "it lacks the ensemble's secret, and no member lists its id. To admit it, run zkTool.sh member add. Without reconfigEnabled, add its"
                    + " server.N entry to zoo.cfg on the members instead, and run zkTool.sh reload. A shadow needs quorum.verifyMembers=false on the members"),
    UNREACHABLE(
            "it lacks the ensemble's secret, and has received no challenge at the election address that is listed for its id. To admit it,"
                    + " make that port reachable, or correct its entry with zkTool.sh member add --replace. Without reconfigEnabled, correct"
                    + " it in zoo.cfg on the members instead, and run zkTool.sh reload"),
    UNSUPPORTED(
            "it runs Apache ZooKeeper or a release before 2.1.0, and cannot prove its membership. To admit it, upgrade it, or set"
                    + " quorum.verifyMembers=false on the members and run zkTool.sh reload");

    /** What must precede a rollback, without the initial capital and the final period. */
    public static final String ROLLBACK_STEP =
            "the ensemble refuses Apache ZooKeeper and releases before 2.1.0 as soon as it protects data. Before a rollback, set"
                    + " quorum.verifyMembers=false on all members, and run zkTool.sh reload on each";

    private final String explanation;

    AdmissionRefusal(String explanation) {
        this.explanation = explanation;
    }

    /** Returns the refusal with a {@link #code}, if this build defines it. */
    public static Optional<AdmissionRefusal> parse(String code) {
        return Stream.of(values()).filter(each -> each.code().equals(code)).findFirst();
    }

    /** Returns the name in packets and status reports. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the cause and the remedy, without the final period. It starts with a clause about the waiting server. */
    public String explanation() {
        return explanation;
    }
}
