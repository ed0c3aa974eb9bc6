package org.calx.risk.daily;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.calx.service.Problem;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;
import org.calx.view.ProductView;
import org.calx.view.VenueMirror;
import org.calx.view.margin.AccountMargin;
import org.calx.view.margin.Hypothesis;

/** Compares what accounts owe, or would owe after the stated stress, with the resources that are funded in advance. */
final class DefaultWatch {
    private DefaultWatch() {}

    /** The house's capital outside lines, and all fund contributions. */
    static long prefundedMicros(VenueMirror venue, Currency currency) {
        return venue.accounts().freeCapitalMicros(currency) + FundCollection.collectedMicros(venue, currency);
    }

    /** The account's stress margin, with its working orders. */
    static long stressMicros(VenueMirror venue, AccountView account, Currency currency) {
        return account.requirementMicros(currency) == 0
                ? 0
                : new AccountMargin(
                                account,
                                venue.listings(),
                                Hypothesis.NOTHING,
                                venue.venue().protocolVersion())
                        .stressMicros(currency);
    }

    /** What the stress would leave unpaid. All accounts are summed, so splitting a position changes nothing. */
    static long uncoveredMicros(VenueMirror venue, Currency currency) {
        return venue.accounts().all().stream()
                .mapToLong(account -> uncoveredMicros(venue, account, currency))
                .sum();
    }

    static long uncoveredMicros(VenueMirror venue, AccountView account, Currency currency) {
        return Math.max(0, stressMicros(venue, account, currency) - account.coverMicros(currency));
    }

    /** Whether the uncovered stress loss exceeds the prefunded resources, and a holder of this product has a part in it. */
    static boolean isUnderfunded(VenueMirror venue, ProductView product) {
        Currency currency = product.spec.currency();
        // Later versions call the holder alone; see StressCalls.
        return !product.follows(ProtocolVersion.KEPT_PROMISES)
                && ScanStep.stressBps(product) > 0
                && venue.accounts().all().stream()
                        .filter(account ->
                                held(account, currency).anyMatch(instrument -> instrument.product == product))
                        .anyMatch(account -> uncoveredMicros(venue, account, currency) > 0)
                && uncoveredMicros(venue, currency) > prefundedMicros(venue, currency);
    }

    /** One row for each currency that has a product. */
    static Shapes.RiskResources resources(VenueMirror venue) {
        return new Shapes.RiskResources(venue.listings().products().stream()
                .map(product -> product.spec.currency())
                .distinct()
                .map(currency -> new Shapes.RiskCover(
                        currency.name(),
                        Figures.money(venue.accounts().houseCapitalMicros(currency)),
                        Figures.money(FundCollection.collectedMicros(venue, currency)),
                        Figures.money(uncoveredMicros(venue, currency))))
                .toList());
    }

    /** Each account that owes more than it has, with the operator's next steps. */
    static List<Problem> problems(VenueMirror venue) {
        List<Problem> problems = new ArrayList<>();
        for (Currency currency : Currency.values()) {
            for (AccountView account : venue.accounts().all()) {
                long debtMicros = -account.coverMicros(currency) - Math.min(0, account.optionValueMicros(currency));
                if (debtMicros > 0) {
                    problems.add(
                            new Problem(Problem.Kind.DECISION_NEEDED, advice(venue, account, currency, debtMicros)));
                }
            }
        }
        return problems;
    }

    private static String advice(VenueMirror venue, AccountView account, Currency currency, long debtMicros) {
        long missingMicros =
                debtMicros - account.cover().backing().receivedMicros(currency) - prefundedMicros(venue, currency);
        List<String> steps = new ArrayList<>();
        boolean isDeclared = venue.obligations().hasDeclaredDefault(account.accountId);
        if (!isDeclared
                && venue.venue().protocolVersion() >= ProtocolVersion.KEPT_PROMISES.number()
                && venue.obligations().holds(account.accountId).stream().anyMatch(hold -> hold.heldMicros() > 0)) {
            steps.add(
                    "calx clearing default show --account %1$d, to see what would be ended and sold; then calx clearing default declare --account %1$d"
                            .formatted(account.accountId));
        }
        if (missingMicros > 0) {
            steps.add("to spare the winners' gains, calx clearing default set-capital --amount %s --currency %s"
                    .formatted(
                            Figures.moneyUp(venue.accounts().houseCapitalMicros(currency) + missingMicros), currency));
        }
        held(account, currency)
                .findFirst()
                .ifPresent(instrument -> steps.add(
                        ("calx clearing default auction --account %1$d --currency %2$s --open --reserve 0, and without a bid either carry"
                                        + " the positions to expiry at the house's risk, or end them and the opposite hedges with"
                                        + " calx clearing position tear-up --account %1$d --instrument %3$s")
                                .formatted(account.accountId, currency, instrument.spec.symbol())));
        steps.add("calx clearing default close --account %d --currency %s".formatted(account.accountId, currency)
                + (isDeclared ? " --despite-assets" : ""));
        return "account %d is in default and owes %s %s. Unless it pays in: %s"
                .formatted(account.accountId, Figures.moneyUp(debtMicros), currency, String.join("; then ", steps));
    }

    private static Stream<InstrumentView> held(AccountView account, Currency currency) {
        return account.positions().stream()
                .filter(position -> position.lots() != 0)
                .map(PositionView::instrument)
                .filter(instrument -> instrument.product.spec.currency() == currency);
    }
}
