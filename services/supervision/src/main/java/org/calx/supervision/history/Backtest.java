package org.calx.supervision.history;

import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.calx.service.store.Store;
import org.calx.service.store.Transaction;
import org.calx.supervision.market.Facts;
import org.calx.supervision.surveillance.Alert;
import org.calx.supervision.surveillance.Surveillance;
import org.calx.supervision.surveillance.Threshold;

/** Runs surveillance over a replay, in steps. */
public final class Backtest {
    private final Replay replay;
    private final boolean withArmedRules;
    private Surveillance surveillance;

    /** @param trial a rule to try in place of those that were armed; null for none */
    public Backtest(Replay replay, Map<Threshold, Double> thresholds, Facts.RuleSet trial, Consumer<Alert> alerts) {
        this.replay = replay;
        withArmedRules = trial == null;
        surveillance = new Surveillance(
                thresholds,
                Stream.concat(replay.carry().stream().filter(this::applies), Stream.ofNullable(trial))
                        .toList(),
                alerts);
    }

    /** Does a slice of the work. @return whether more is to do */
    public boolean advance(Transaction transaction) {
        return replay.advance(transaction, step -> {
            if (applies(step.event())) {
                surveillance = surveillance.apply(step.timeNs(), step.event());
            }
        });
    }

    /** Does all of the work. @return the state at the end */
    public Surveillance finish(Store store) {
        boolean more = true;
        while (more) {
            more = store.transact(this::advance);
        }
        return surveillance;
    }

    /** The state after the work so far. */
    public Surveillance surveillance() {
        return surveillance;
    }

    private boolean applies(Record event) {
        return event != null && (withArmedRules || !(event instanceof Facts.RuleSet));
    }
}
