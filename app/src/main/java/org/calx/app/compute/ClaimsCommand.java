package org.calx.app.compute;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.calx.grid.cli.PledgeCommands;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx compute claims}. */
@Command(
        name = "claims",
        description =
                "List the claims on your GPUs and units, or on GPUs that you are about to finance or buy, oldest first.")
final class ClaimsCommand extends GridCall {
    @ArgGroup
    private Subject subject = new Subject();

    /** What to look up. */
    static final class Subject {
        @Option(names = "--loan", paramLabel = "N", description = "A loan's or a pledge's collateral.")
        private Long loan;

        @Option(names = "--receivable", paramLabel = "N", description = "The GPUs that earn offered or sold rent.")
        private Long receivable;

        @Option(names = "--pool", paramLabel = "N", description = "The collateral of a pool's loans.")
        private Long pool;

        @Option(names = "--title", paramLabel = "N", description = "One title.")
        private Long title;

        @Option(names = "--defaults", description = "The claims in your debtors' defaults, and in your own.")
        private boolean defaults;
    }

    @Override
    void run() {
        Map<String, Long> which = new HashMap<>();
        which.put("loan_id", subject.loan);
        which.put("receivable_id", subject.receivable);
        which.put("pool_id", subject.pool);
        which.put("title_id", subject.title);
        which.values().removeIf(Objects::isNull);
        PledgeCommands commands = new PledgeCommands(rpc(), terminal());
        if (subject.defaults) {
            commands.defaults();
        } else {
            commands.claims(which);
        }
    }
}
