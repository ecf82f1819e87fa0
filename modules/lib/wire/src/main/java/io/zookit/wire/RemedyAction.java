package io.zookit.wire;

import java.util.List;
import java.util.Locale;

/** What an operator does in one step of a {@link Remedy}. The codes appear in {@code status --json}, so they must not change. */
public enum RemedyAction {
    WAIT("wait for %s to serve"),
    START("start %s", "zkServer.sh start CONFIG"),
    STOP("stop %s", "zkServer.sh stop CONFIG"),
    RESTART("restart %s, one server at a time", "zkServer.sh restart CONFIG"),
    KEEP_STOPPED("stop %s if necessary, and prevent any restart"),
    STOP_DUPLICATE("stop the copy of %s at this address, and do not start it with that id again"),
    QUERY("run zkTool.sh status again, with the addresses and the TLS settings for %s"),
    OPEN_PORTS("open the election and quorum ports to and from %s"),
    ALIGN_SETTINGS("give %s the ensemble's current server.N entries and security settings"),
    SET_LINES(
            "put these lines into zoo.cfg on %s, in place of the server, group and weight entries and any dynamicConfigFile"),
    RESTORE_LINES("restore the server.N entries from before the edit on %s"),
    RAISE_INIT_LIMIT("raise initLimit on %s"),
    RESTORE_DISK("restore the disk of dataDir and dataLogDir on %s"),
    CORRECT_CAUSE("correct the reported cause on %s"),
    CHECK_ACCESS("check the credentials of %s, and its access to the election and quorum ports"),
    MOVE_DATA("move the data away on %s, leaving only myid and an empty version-2 in dataDir and dataLogDir"),
    CREATE_INITIALIZE("create the file initialize in dataDir on %s"),
    RESYNC("move the data to data.until-TIME on %s", "zkTool.sh resync CONFIG --server ADDRESSES"),
    FORCE_QUORUM("make %s the only voter, which expires all sessions", "zkTool.sh force-quorum CONFIG --yes"),
    REPLACE_MEMBERSHIP("replace the stored membership on %s", "zkTool.sh stored-membership --replace CONFIG"),
    ADD_MEMBER("add %s to the ensemble", "zkTool.sh member add --server ADDRESSES LINE"),
    CHANGE_MEMBER("give %s its former role", "zkTool.sh member add --replace --server ADDRESSES LINE");

    /** The argument of a {@link #command} that stands for the {@code zoo.cfg} of the server on which it runs. */
    public static final String CONFIG = "CONFIG";

    /** The argument that stands for the client addresses of the serving members. */
    public static final String ADDRESSES = "ADDRESSES";

    /** The argument that stands for a server line. */
    public static final String LINE = "LINE";

    private final String template;
    private final String command;

    RemedyAction(String template) {
        this(template, "");
    }

    RemedyAction(String template, String command) {
        this.template = template;
        this.command = command;
    }

    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the program and its arguments, or an empty list if no command performs the action. */
    public List<String> command() {
        return command.isEmpty() ? List.of() : List.of(command.split(" "));
    }

    /** Returns an instruction that starts in lower case, and omits the command. */
    public String describe(String servers) {
        return template.replace("%s", servers);
    }

    /** Returns an instruction for use within a sentence. It names the command, unless that only starts or stops a server. */
    String inSentence(String servers) {
        return command.startsWith("zkTool.sh") ? "run " + command + " on " + servers : describe(servers);
    }
}
