package org.calx.app.operate;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.operate.OperatorOptions.Reply;
import org.calx.contracts.service.GovernanceReport;
import org.calx.model.AccessOrder;
import org.calx.model.GovernanceRules;
import org.calx.model.ProtocolVersion;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate governance}. */
@Command(
        name = "governance",
        description = "Show the governance rules and pending changes, or set the quorum, time lock and bounds.")
final class GovernanceCommand implements Callable<Integer> {
    @Mixin
    private OperatorOptions venue;

    @ArgGroup(exclusive = false)
    private Wanted wanted;

    static final class Wanted {
        @Option(
                names = "--quorum",
                required = true,
                paramLabel = "M",
                description = "Operators who must approve a change, 2 to 16.")
        int quorum;

        @Option(
                names = "--time-lock-hours",
                required = true,
                paramLabel = "HOURS",
                description = "Wait after the quorum is reached, 0 to 720.")
        int lockHours;

        @Option(
                names = "--max-step-percent",
                paramLabel = "PERCENT",
                description = "How far one change may move a band, limit or margin multiplier.")
        int maxStepPercent;

        @Option(names = "--max-fee", paramLabel = "AMOUNT", description = "Highest fee of a lot.")
        BigDecimal maxFee = BigDecimal.ZERO;

        @Option(names = "--max-cap", paramLabel = "AMOUNT", description = "Highest cap of a new payoff.")
        BigDecimal maxCap = BigDecimal.ZERO;
    }

    @Override
    public Integer call() {
        if (wanted == null) {
            return venue.run(operator -> show(GovernanceReport.of(operator.venue())));
        }
        GovernanceRules rules = new GovernanceRules(
                wanted.quorum,
                TimeUnit.HOURS.toNanos(wanted.lockHours),
                Math.clamp(wanted.maxStepPercent * 100L, -1, Integer.MAX_VALUE),
                OptionNumbers.micros("--max-fee", wanted.maxFee),
                OptionNumbers.micros("--max-cap", wanted.maxCap));
        if (!rules.isValid()) {
            throw new UserError(
                    ExitCode.USAGE, "the quorum must be 2 to 16, the time lock 0 to 720 hours, and no bound negative");
        }
        return venue.run(operator -> {
            ClearingOptions.checked(operator.venue(), ProtocolVersion.OPEN_VENUE);
            return OperatorOptions.submit(
                    operator, new AccessOrder.SetGovernance(rules), new Reply("governance set", Map.of("done", 1)));
        });
    }

    private static Reply show(GovernanceReport report) {
        GovernanceReport.Rules rules = report.rules();
        if (rules == null) {
            return new Reply("no governance rules: a change needs two operators and takes effect at once", report);
        }
        StringBuilder text = new StringBuilder("quorum %s, time lock %s hours, max step %s, max fee %s, max cap %s"
                .formatted(
                        rules.quorum(),
                        TimeUnit.MILLISECONDS.toHours(rules.timeLockMs()),
                        bound(rules.maxStep().movePointRight(2), " %"),
                        bound(rules.maxFee(), ""),
                        bound(rules.maxCap(), "")));
        for (GovernanceReport.Change change : report.changes()) {
            text.append("%nproposal %s: %s of %s approvals%s; %s"
                    .formatted(
                            change.proposalId(),
                            change.approvals(),
                            change.quorum(),
                            change.executableFrom() == null
                                    ? ""
                                    : ", executable from " + Instant.ofEpochMilli(change.executableFrom()),
                            change.command()));
        }
        return new Reply(text.toString(), report);
    }

    private static String bound(BigDecimal value, String unit) {
        return value.signum() == 0 ? "none" : value.toPlainString() + unit;
    }
}
