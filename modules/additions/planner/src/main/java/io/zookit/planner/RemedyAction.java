package io.zookit.planner;

import java.util.List;
import java.util.Locale;

/** What an operator does in one step of a {@link Plan}. The codes appear in {@code status --json}, so they must not change. */
public enum RemedyAction {
    WAIT("Wait for %s to serve", "zkServer.sh status CONFIG"),
    START("Start %s", "zkServer.sh start CONFIG"),
    STOP("Stop %s", "zkServer.sh stop CONFIG"),
    RESTART("Restart %s, one server at a time", "zkServer.sh restart CONFIG"),
    KEEP_STOPPED("Keep %s from starting. If a host can be reached, run there", "zkServer.sh stop CONFIG"),
    STOP_DUPLICATE("Stop the second %s, and do not start it with that id again", "zkServer.sh stop CONFIG"),
    SET_LINES("Replace the server.N entries in zoo.cfg on %s", "zkTool.sh set-members CONFIG"),
    RESTORE_LINES("Restore the server.N entries from before the edit on %s", "zkTool.sh set-members CONFIG"),
    MOVE_DATA("Move the data to data.until-TIME on %s", "zkTool.sh resync CONFIG --force"),
    RESYNC("Move the data to data.until-TIME on %s", "zkTool.sh resync CONFIG --server ADDRESSES"),
    CREATE_INITIALIZE("Let %s vote without data", "zkTool.sh allow-vote CONFIG"),
    FORCE_QUORUM("Make %s the only voter, which expires all sessions", "zkTool.sh force-quorum CONFIG --yes"),
    REPLACE_MEMBERSHIP("Replace the stored membership on %s", "zkTool.sh stored-membership --replace CONFIG"),
    ADD_MEMBER("Add %s to the ensemble", "zkTool.sh member add --server ADDRESSES"),
    LIST_SERVER(
            "Reload %s, which exits with 1 until the entry has had its restart", "zkTool.sh reload --config CONFIG"),
    STOP_VERIFYING("Reload %s", "zkTool.sh reload --config CONFIG"),
    QUERY("Query %s again", "zkTool.sh status"),

    // These actions change nothing. Each checks one of the plan's preconditions, before any other step.

    RESTORE_DISK("Check the storage of %s", "zkTool.sh check-config CONFIG"),
    CORRECT_CAUSE("Check that the repair can move the data on %s", "zkTool.sh resync CONFIG --dry-run"),
    ALIGN_SETTINGS("Check the configuration of %s", "zkTool.sh check-config CONFIG --config-only"),
    RAISE_INIT_LIMIT("Check the configuration of %s", "zkTool.sh check-config CONFIG --config-only"),
    CHECK_ACCESS("Check the configuration of %s", "zkTool.sh check-config CONFIG --config-only"),
    CHECK_CREDENTIALS("Check that you may add members to %s", "zkTool.sh member check --server ADDRESSES"),
    CHECK_LINES("Check the completed server.N entries on %s", "zkTool.sh set-members CONFIG --dry-run"),
    CHECK_DISK("Check the disk space and the permissions on %s", "zkTool.sh resync CONFIG --dry-run");

    /** The placeholder in a {@link #command} for the {@code zoo.cfg} of the server on which it runs. */
    public static final String CONFIG = "CONFIG";

    /** The placeholder for the client addresses of the serving members. */
    static final String ADDRESSES = "ADDRESSES";

    private final String template;
    private final String command;

    RemedyAction(String template, String command) {
        this.template = template;
        this.command = command;
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the program and its arguments without any server lines. */
    public List<String> command() {
        return List.of(command.split(" "));
    }

    /** Returns whether the action sets a server's data aside. */
    boolean replacesData() {
        return this == MOVE_DATA || this == RESYNC || this == FORCE_QUORUM;
    }

    /** Returns whether the action only checks a precondition. */
    boolean isCheck() {
        return compareTo(RESTORE_DISK) >= 0;
    }

    String describe(String servers) {
        return template.replace("%s", servers);
    }
}
