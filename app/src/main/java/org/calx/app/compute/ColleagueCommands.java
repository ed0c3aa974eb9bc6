package org.calx.app.compute;

import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.internal.Sharing.SharedKind;
import org.calx.grid.cli.TeamCommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for accounts with several people. */
final class ColleagueCommands {
    private ColleagueCommands() {}

    @Command(name = "share", description = "Let your colleagues enter and end a job, lease, instance or service.")
    static final class ShareCommand extends GridCall {
        @Parameters(index = "0", paramLabel = "KIND", description = "job, lease, instance or service.")
        private SharedKind kind;

        @Parameters(index = "1", paramLabel = "ID", description = "Its number or name.")
        private String id;

        @Option(names = "--off", description = "Make it private again, which also replaces its URLs' token.")
        private boolean off;

        @Override
        void run() {
            new TeamCommands(rpc(), terminal()).share(kind, id, !off);
        }
    }

    @Command(
            name = "orphans",
            description = "List what removed people and ended keys have left behind, or keep or end it as an admin.")
    static final class OrphansCommand extends GridCall.Asking {
        @Parameters(
                index = "0",
                arity = "0..1",
                paramLabel = "KIND",
                description = "job, lease, instance, service, order, open_orders or bank_account.")
        private String kind;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "ID",
                description = "Its id or name (default: all of the kind).")
        private String id;

        @Option(names = "--keep", description = "Let it go on.")
        private boolean keep;

        @Option(names = "--end", description = "Cancel, release or delete it.")
        private boolean end;

        @Override
        void run() {
            if (kind == null ? keep || end : keep == end) {
                throw new UserError(ExitCode.USAGE, "give a kind with one of --keep and --end");
            }
            TeamCommands team = new TeamCommands(rpc(), terminal());
            if (kind == null) {
                team.orphans();
            } else {
                team.decide(kind, Optional.ofNullable(id), keep);
            }
        }
    }
}
