package io.zookit.cli.rollout;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the command that runs {@code check-config} on a member from the command that starts Zookit there.
 *
 * <p>The check runs while Apache ZooKeeper is serving, so it must have no side effects. Only a single call of {@code
 * zkServer.sh} or of the packaged systemd unit is recognized, optionally through {@code ssh}, {@code sudo} and {@code
 * env}. Any other command might also convert the data or create a container.
 */
final class DerivedCheck {
    private static final Pattern COMPOUND = Pattern.compile("[;&|<>`#()\\n]");

    private static final String WORD = "(?:\"[^\"]*\"|'[^']*'|[^\\s\"'])++";
    private static final String SSH = "ssh(?:\\s+-[bcEeFIiJlmOopS]\\s+" + WORD + "|\\s+-\\S+)*+\\s+" + WORD + "\\s+";
    private static final String SUDO = "sudo(?:\\s+-[gu]\\s+" + WORD + "|\\s+-\\S+)*+\\s+";
    private static final String WRAPPERS = "(?:" + SUDO + "|env\\s+|\\w+=" + WORD + "\\s+)*";

    /** Everything before the program, including a quote that encloses the remote command. */
    private static final String PREFIX = "(?<prefix>" + WRAPPERS + "(?:" + SSH + "[\"']??" + WRAPPERS + ")?)";

    private static final Pattern SCRIPT = Pattern.compile(PREFIX
            + "(?<directory>\"[^\"]*/(?=zkServer\\.sh\")|\\S*/|)zkServer\\.sh(?<quote>\"?)(?:\\s+--config\\s+(?<config>"
            + WORD + "))?"
            + "\\s+start(?:\\s+(?<file>" + WORD + "))?(?<end>[\"']?)");
    private static final Pattern UNIT =
            Pattern.compile(PREFIX + "systemctl\\s+start\\s+zookit(?:\\.service)?(?<end>[\"']?)");

    /** The data is not loaded, because a second copy of the tree could exhaust the memory of the member's host. */
    private static final String SCRIPT_CHECK = " check-config --skip-data-size";

    private DerivedCheck() {}

    /** Returns the check for a start command, or empty if that command is not recognized. */
    static Optional<String> of(String startCommand) {
        if (COMPOUND.matcher(startCommand).find()) {
            return Optional.empty();
        }
        Matcher unit = UNIT.matcher(startCommand.strip());
        if (unit.matches()) {
            return Optional.of(ofUnit(unit.group("prefix"), unit.group("end")));
        }
        Matcher script = SCRIPT.matcher(startCommand.strip());
        return script.matches() ? ofScript(script) : Optional.empty();
    }

    /**
     * Checks the configuration that the unit's drop-in files select. It does not access the data directory, which belongs to the unit's user.
     * If the unit does not show its configuration directory, the result is inconclusive. The same applies if it sets
     * {@code ZOOCFG}, or if an {@code EnvironmentFile}, which overrides {@code Environment}, may set either variable.
     *
     * @param quote the quote that encloses the remote command, if any
     */
    private static String ofUnit(String prefix, String quote) {
        return String.join(
                "; ",
                "unit=$(" + prefix + "systemctl show -p Environment -p EnvironmentFiles zookit" + quote + ")",
                "set -f",
                "for file in $(echo \"$unit\" | sed -n 's/^EnvironmentFiles*=\\([^ ]*\\).*/\\1/p')",
                "do count=$(" + prefix + "grep -c ZOOCFG " + quote + "$file)",
                "[ \"$count\" = 0 ] || { echo \"the unit zookit may take ZOOCFGDIR or ZOOCFG from its EnvironmentFile $file\"; exit 2; }",
                "done",
                "case $unit in *ZOOCFG=*) echo 'the unit zookit sets ZOOCFG'; exit 2; esac",
                "config=$(echo \"$unit\" | sed -n 's/.*[= ]ZOOCFGDIR=\\([^ ]*\\).*/\\1/p')",
                ": \"${config:?cannot read ZOOCFGDIR from the unit zookit}\"",
                "count=$(" + prefix + "grep -cF -e server. -e dynamicConfigFile " + quote + "$config/zoo.cfg)",
                "[ \"$count\" != 0 ] || { echo \"" + CheckResult.VERDICT
                        + "start standalone: the unit zookit reads $config/zoo.cfg, which has"
                        + " no server.N entries. See docs/operate/migrating-from-apache.md#switch-the-service\"; exit 2; }",
                prefix + "/opt/zookit/bin/zkTool.sh --config " + quote + "$config" + quote
                        + " check-config --config-only" + quote);
    }

    private static Optional<String> ofScript(Matcher script) {
        String config = script.group("config");
        String file = script.group("file");
        String tool = script.group("prefix") + script.group("directory") + "zkTool.sh" + script.group("quote")
                + (config == null ? "" : " --config " + config) + SCRIPT_CHECK;
        if (file == null) {
            return Optional.of(tool + script.group("end"));
        }
        // zkServer.sh resolves a name without a slash against the configuration directory, and zkTool.sh does not.
        if (file.contains("/")) {
            return Optional.of(tool + " " + file + script.group("end"));
        }
        return config == null || file.contains("$")
                ? Optional.empty()
                : Optional.of(tool + " " + config + "/" + file + script.group("end"));
    }
}
