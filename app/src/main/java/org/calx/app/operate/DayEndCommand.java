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
@Command(name = "day-end", description = "Show the progress of the end of day, or waive a step.")
final class DayEndCommand {
    /** The last step that a market is past. */
    public record Past(String market, String date, DayEndStep step, boolean waived) {}

    @Command(name = "status", description = "List each market's last completed step.")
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

    @Command(name = "waive", description = "Waive an unfinished step so that the market's business date can advance.")
    int waive(
            @Mixin ClearingOptions venue,
            @Option(names = "--market", required = true, paramLabel = "CODE", description = "The market.") String code,
            @Option(
                            names = "--step",
                            required = true,
                            paramLabel = "STEP",
                            description = "The step: ${COMPLETION-CANDIDATES}.")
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
