package org.calx.risk.daily;

import java.time.LocalDate;
import java.util.List;
import java.util.OptionalLong;
import org.calx.model.AccountRisk;
import org.calx.model.Rating;
import org.calx.service.ServiceRuntime;
import org.calx.view.ProductView;

/** The steps that follow a market's settlement, in their order. */
final class DailyRun {
    final ScanStep scan;
    final RatingStep ratings;
    final LiquidityWatch liquidity;
    final ProductTerms terms;
    final Reports reports;
    final MarginOutlook outlook;
    final HedgeCash hedgeCash;

    private final ServiceRuntime runtime;
    private final Settings settings;
    private final Changes changes;
    private final SwapMonths swaps;
    private final ConcentrationStep concentration;
    private final FundStep fund;

    DailyRun(ServiceRuntime runtime, Settings settings, Changes changes) {
        this.runtime = runtime;
        this.settings = settings;
        this.changes = changes;
        scan = new ScanStep(settings, changes);
        swaps = new SwapMonths(settings.scan(), changes);
        concentration = new ConcentrationStep(settings, changes);
        fund = new FundStep(settings, changes, scan);
        ratings = new RatingStep(settings, changes);
        liquidity = new LiquidityWatch(settings.liquidity());
        terms = new ProductTerms(settings, scan, swaps, concentration);
        reports = new Reports(runtime.venue(), changes, scan);
        outlook = new MarginOutlook(runtime.venue(), settings, changes, scan, swaps, concentration);
        hedgeCash = new HedgeCash(outlook, fund);
    }

    /** @return whether a change of margin has come into force */
    boolean run(Run run) {
        noteArrears(run);
        List<Change> activated = changes.activate(run);
        activated.stream().filter(change -> change.kind() == Change.Kind.RATING).forEach(change -> rate(run, change));
        run.products()
                .forEach(product ->
                        reports.save(run.sql(), reports.products, product.spec.code(), review(run, product)));
        run.products().stream()
                .map(product -> product.spec.currency())
                .distinct()
                .forEach(currency -> {
                    reports.save(run.sql(), reports.stresses, currency.name(), fund.review(run, currency));
                    new StressCalls(runtime, changes).review(run, currency);
                });
        ratings.review(run);
        swaps.prune(run);
        OperatorWatch.prune(run);
        return activated.stream().anyMatch(change -> change.kind() != Change.Kind.FUND_CONTRIBUTION);
    }

    /** A contribution that came into force on an earlier day and is still unpaid counts like a margin call. */
    private void noteArrears(Run run) {
        for (FundCollection.Part part :
                settings.fund().isOn() ? FundCollection.parts(run.venue(), changes) : List.<FundCollection.Part>of()) {
            Change.Key key = new Change.Key(
                    Change.Kind.FUND_CONTRIBUTION, part.currency().name(), part.account().accountId);
            long sinceNs =
                    changes.find(key, Change.State.IN_FORCE).orElseThrow().changedNs();
            if (part.unpaidMicros() > 0
                    && run.nowNs() - sinceNs >= settings.notice().toNanos()) {
                RatingStep.onCall(run.sql(), part.account().accountId, run.day());
            }
        }
    }

    /** Sent once, so that an operator can set another rating afterwards. */
    private void rate(Run run, Change change) {
        run.venue().accounts().find(change.accountId()).ifPresent(account -> {
            AccountRisk risk = account.risk().withRating(Rating.values()[(int) change.after()]);
            runtime.enqueue(
                    run.sql(), "the rating of account " + account.accountId, commands -> commands.setAccountRisk(risk));
        });
    }

    private Shapes.RiskProduct review(Run run, ProductView product) {
        OptionalLong depthLots = liquidity.endDay(product);
        List<ProductDay> days = History.record(run, product, scan.inForceBps(product), depthLots);
        long usualLots = liquidity.learn(product, days.subList(0, days.size() - 1));
        liquidity.learn(product, days);
        boolean isThin = depthLots.isPresent() && liquidity.isThin(depthLots.getAsLong(), usualLots);
        ScanModel model = ScanModel.of(days, settings.scan());
        long targetBps = scan.review(run, product, model, isThin, DefaultWatch.isUnderfunded(run.venue(), product));
        swaps.review(run, product);
        concentration.review(run, product, days);
        MarginBacktest backtest = MarginBacktest.of(days, settings.scan().closeOutDays());
        return new Shapes.RiskProduct(
                product.spec.code(),
                LocalDate.ofEpochDay(run.day()),
                Figures.share(scan.inForceBps(product)),
                Figures.share(scan.floorBps(product)),
                Figures.share(Figures.bps(model.garch())),
                Figures.share(Figures.bps(model.historical())),
                Figures.share(targetBps),
                Run.futures(run.venue(), product).stream()
                        .filter(month -> swaps.days(month) > settings.scan().closeOutDays())
                        .map(month -> month.spec.symbol())
                        .toList(),
                backtest.days(),
                backtest.exceptions(),
                Figures.share(backtest.coverageBps()),
                backtest.zone(),
                ConcentrationStep.meanVolumeLots(days),
                days.getLast().openInterestLots(),
                changes.inForce(Change.Key.of(Change.Kind.VOLUME_THRESHOLD, product), 0),
                changes.inForce(Change.Key.of(Change.Kind.OPEN_INTEREST_THRESHOLD, product), 0),
                depthLots.stream().boxed().findFirst(),
                usualLots,
                isThin);
    }
}
