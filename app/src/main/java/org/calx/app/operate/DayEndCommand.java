package org.calx.app.operate;

import java.time.LocalDate;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.DayEndStep;
import org.calx.view.MarketView;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate day-end}: how far markets are after their variation, and the way past a gate. */
@Command(name = "day-end", description = "Show how far a day's end is, or let it go on without a step.")
final class DayEndCommand {
    /** The last step that a market is past. */
    public record Past(String market, String date, DayEndStep step, boolean waived) {}

    @Command(name = "status", description = "List the last step that each market is past.")
    int status(@Mixin ClearingOptions venue) {
        return venue.print(operator -> operator.venue().listings().markets().stream()
                .flatMap(market -> market.dayEnd().stream()
                        .map(last -> new Past(
                                market.spec.code(),
                                LocalDate.ofEpochDay(last.businessDay()).toString(),
                                last.step(),
                                last.waived())))
                .toList());
    }

    @Command(name = "waive", description = "Let the market's date go on after a step that is not done.")
    int waive(
            @Mixin ClearingOptions venue,
            @Option(names = "--market", required = true, paramLabel = "CODE", description = "Which.") String code,
            @Option(names = "--step", required = true, paramLabel = "STEP", description = "${COMPLETION-CANDIDATES}.")
                    DayEndStep step) {
        return venue.send(code, "steps waived", operator -> {
            MarketView market = operator.venue()
                    .listings()
                    .marketByCode(code)
                    .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "there is no market " + code));
            return operator.client().waiveDayStep(market.spec.marketId(), market.businessDay(), step);
        });
    }
}
