package org.calx.app.compute;

import java.math.BigDecimal;
import java.util.Objects;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.cli.PledgeCommands;
import org.calx.grid.client.RpcException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx compute pledge}. */
@Command(name = "pledge", description = "List, offer or accept titles to GPUs as a firm contract's security.")
final class PledgeCommand extends GridCall.Asking {
    @Parameters(paramLabel = "CONTRACT", arity = "0..1", description = "Offer titles for this contract.")
    private Long contract;

    @Option(names = "--model", paramLabel = "MODEL", description = "The titles' GPU model.")
    private String model;

    @Option(names = "--gpus", paramLabel = "N", description = "GPUs, rounded up to whole titles.")
    private Integer gpus;

    @Option(names = "--amount", paramLabel = "AMOUNT", description = "The security that they stand for.")
    private BigDecimal amount;

    @Option(names = "--accept", paramLabel = "PLEDGE", description = "Accept the other party's titles.")
    private Long accept;

    @Option(names = "--cancel", paramLabel = "PLEDGE", description = "Withdraw titles that are not accepted yet.")
    private Long cancel;

    @Override
    void run() {
        if (Stream.of(contract, accept, cancel).filter(Objects::nonNull).count() > 1
                || Stream.of(model, gpus, amount).anyMatch(value -> (value == null) != (contract == null))) {
            throw new UserError(
                    ExitCode.USAGE,
                    "an offer needs a contract, --model, --gpus and --amount; --accept and --cancel each stand alone");
        }
        try {
            run(new PledgeCommands(rpc(), terminal()));
        } catch (RpcException e) {
            if (e.isUnknownMethod()) {
                throw new UserError(
                        ExitCode.UNAVAILABLE, "the venue at " + venue() + " takes no titles as security", e);
            }
            throw e;
        }
    }

    private void run(PledgeCommands pledges) {
        if (contract != null) {
            pledges.offer(contract, model, gpus, amount);
        } else if (accept != null) {
            pledges.accept(accept);
        } else if (cancel != null) {
            pledges.cancel(cancel);
        } else {
            pledges.list();
        }
    }
}
