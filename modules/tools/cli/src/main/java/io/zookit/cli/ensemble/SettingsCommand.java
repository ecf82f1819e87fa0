package io.zookit.cli.ensemble;

import io.zookit.cli.common.EnsembleCommand;
import io.zookit.cli.common.ExitCodes;
import io.zookit.cli.common.QuerySession;
import io.zookit.wire.MemberQuery;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;

/** Internal, for {@code zkSetup.sh member}. Prints the id of a serving member, and then its settings, with asterisks in place of secrets. */
@Command(name = "settings", hidden = true)
public final class SettingsCommand extends EnsembleCommand {
    private static final long TIMEOUT_MILLIS = 10_000;

    @Override
    public Integer call() throws InterruptedException {
        try (QuerySession session = QuerySession.open(access())) {
            long id = session.members(null).get(0);
            byte[] settings = session.jobs().run(id, new MemberQuery(MemberQuery.Kind.SETTINGS, 0), TIMEOUT_MILLIS);
            out().print(id + "\n" + new String(settings, StandardCharsets.UTF_8));
            out().flush();
            return ExitCodes.NORMAL;
        }
    }
}
