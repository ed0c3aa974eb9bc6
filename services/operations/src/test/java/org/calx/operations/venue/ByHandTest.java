package org.calx.operations.venue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SequencedClient;
import org.calx.api.client.SigningKey;
import org.calx.model.Currency;
import org.calx.model.HaltSubject;
import org.calx.model.MarketPhase;
import org.calx.model.Privilege;
import org.calx.model.ProductParameters;
import org.calx.model.SenderRole;
import org.calx.operations.OperatorError;
import org.calx.operations.day.DayStep;
import org.calx.operations.manual.Approval;
import org.calx.operations.manual.Halts;
import org.calx.operations.manual.ManualDay;
import org.calx.operations.manual.OperatorClient;
import org.calx.operations.manual.StatusQuery;
import org.calx.operations.manual.VenueStatus;
import org.calx.view.Detail;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Test;

/** Steps of the day by hand, and what an operator is told of the venue. */
class ByHandTest {
    private static final LocalDate LAST_OF_THE_YEAR = LocalDate.of(2026, 12, 31);
    private static final int SERVICE = 2;
    private static final int SECOND_OPERATOR = 3;

    private final RunVenue venue = new RunVenue(Instant.parse("2026-12-30T12:00:00Z"), LAST_OF_THE_YEAR);
    private int epoch = 100;

    @Test
    void aHaltedCallGoesOnAsACall() {
        OperatorClient operator = connect(SERVICE, null);
        Collection<MarketView> markets = new ManualDay(operator).markets("COMPUTE");
        new ManualDay(operator).phase(markets, MarketPhase.AUCTION, null);
        assertThat(new Halts(operator, notice -> {}).halt(markets)).isEqualTo(1);
        assertThat(new Halts(operator, notice -> {}).resume(markets)).isEqualTo(1);
        assertThat(markets).allMatch(MarketView::isCall);
    }

    @Test
    void everyStepOfADayIsDoneOnceHoweverOftenItIsOrdered() {
        ManualDay day = new ManualDay(connect(SERVICE, null));
        Collection<MarketView> markets = day.markets("COMPUTE");
        venue.publishFixings(LAST_OF_THE_YEAR.withDayOfMonth(1), LAST_OF_THE_YEAR);

        assertThat(day.list(markets, RunVenue.CALENDAR.products()).done()).isEqualTo(2);
        assertThat(day.list(markets, RunVenue.CALENDAR.products()).done()).isZero();
        assertThat(day.phase(markets, MarketPhase.OPEN, null).done()).isEqualTo(1);
        assertThat(day.phase(markets, MarketPhase.OPEN, null).done()).isZero();
        assertThat(day.phase(markets, MarketPhase.CLOSED, null).done()).isEqualTo(1);
        assertThat(day.settle(markets, "H100-29JAN27").done()).isEqualTo(1);
        assertThat(day.settle(markets, null).done()).isEqualTo(1);
        assertThat(day.settle(markets, null).done()).isZero();
        assertThat(day.expire(markets, null).done()).isEqualTo(1);
        assertThat(day.expire(markets, null).done()).isZero();
        assertThat(day.phase(markets, MarketPhase.OPEN, LocalDate.of(2027, 1, 4))
                        .done())
                .isEqualTo(1);

        assertThat(venue.steps())
                .extracting(step -> step.substring(18))
                .containsExactly(
                        "list H100-31DEC26",
                        "list H100-29JAN27",
                        "2026-12-31 open",
                        "2026-12-31 closed",
                        "settle 2",
                        "settle 1",
                        "expire 1",
                        "2027-01-04 open");
    }

    @Test
    void aStepThatTheExchangeRefusesIsNamedWithTheReason() {
        ManualDay day = new ManualDay(connect(SERVICE, null));
        day.list(day.markets(null), RunVenue.CALENDAR.products());
        day.phase(day.markets(null), MarketPhase.OPEN, null);

        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> day.settle(day.markets(null), "H100-29JAN27"))
                .withMessage("0 done, 1 rejected: COMPUTE 2026-12-31 settle H100-29JAN27: "
                        + "The market's phase does not allow this step.");
        assertThatExceptionOfType(OperatorError.class)
                .isThrownBy(() -> day.markets("POWER"))
                .withMessage("there is no market POWER; there are COMPUTE");
    }

    @Test
    void statusTellsWhatComesNextWhatIsOverdueAndWhoHalted() {
        OperatorClient operator = connect(SERVICE, null);
        ManualDay day = new ManualDay(operator);
        day.list(day.markets(null), RunVenue.CALENDAR.products());
        assertThat(market(status(operator)).next())
                .contains(new VenueStatus.Next(DayStep.Kind.OPEN, 1, Instant.parse("2026-12-30T23:00:00Z"), false));

        venue.runUntil("2026-12-31T00:00:00Z");
        OperatorClient later = connect(SERVICE, null);
        assertThat(market(status(later)).next().orElseThrow().overdue()).isTrue();

        later.outcome(later.client().setHalt(HaltSubject.PRODUCT, RunVenue.PRODUCT, true, "News is awaited."));
        assertThat(status(later).smallHalts())
                .containsExactly(
                        new VenueStatus.SmallHalt("H100", Instant.parse("2026-12-31T00:00:00Z"), "News is awaited."));

        new Halts(later, notice -> {}).halt(later.venue().listings().markets());
        VenueStatus.Market halted = market(status(connect(SERVICE, null)));
        assertThat(halted.phase()).isEqualTo(MarketPhase.HALTED);
        assertThat(halted.next()).isEmpty();
        assertThat(halted.halt())
                .contains(new VenueStatus.Halt(SERVICE, SenderRole.SERVICE, Instant.parse("2026-12-31T00:00:00Z")));
    }

    @Test
    void whatTakesTwoOperatorsWaitsForTheOtherOneAndIsTold() {
        SigningKey firstKey = SigningKey.generate();
        SigningKey secondKey = SigningKey.generate();
        venue.done(venue.operator.setOperatorKey(1, SenderRole.OPERATOR, firstKey.publicKey()));
        OperatorClient first = connect(1, firstKey);
        first.outcome(first.client().setOperatorKey(SECOND_OPERATOR, SenderRole.OPERATOR, secondKey.publicKey()));
        ProductParameters parameters =
                new ProductParameters(RunVenue.PRODUCT, 0, 0, 0, 60, 10, 500, 1_000, 0, 10, 10, 3_600_000_000_000L);

        first.send("parameters", first.client().setProductParameters(parameters));
        OperatorClient.Carried ordered = first.finish();

        assertThat(ordered.done()).isZero();
        assertThat(ordered.proposals()).hasSize(1);
        OperatorClient second = connect(SECOND_OPERATOR, secondKey);
        VenueStatus.Proposal waiting = status(second).proposals().getFirst();
        assertThat(waiting)
                .isEqualTo(new VenueStatus.Proposal(
                        ordered.proposals().getFirst(),
                        Privilege.SET_PRODUCT_PARAMETERS,
                        1,
                        List.of(SECOND_OPERATOR),
                        Instant.parse("2026-12-30T13:00:00Z"),
                        "set product parameters: product H100, maker fee 0 a lot, taker fee 0 a lot,"
                                + " settlement fee 0 a lot, band ticks 60, protection ticks 10, max order lots"
                                + " 500, position limit lots 1000, calendar charge 0, settlement spread ticks 10,"
                                + " settlement min lots 10, mark stale 1h"));

        assertThat(Approval.of(second, waiting.number()).send().done()).isEqualTo(1);
        assertThat(second.venue().listings().product(RunVenue.PRODUCT).parameters())
                .isEqualTo(parameters);
        assertThat(status(second).proposals()).isEmpty();
    }

    @Test
    void whatAnAccountDepositsCountsForItsMarginAfterTheHaircut() {
        venue.done(venue.operator.openAccount(9, "dora"));
        OperatorClient operator = connect(1, null, Detail.ACCOUNTS);
        long dayNs = 86_400_000_000_000L;
        operator.send(
                "kind",
                operator.client()
                        .setCollateralKind(1, Currency.USD, false, Currency.USD, 50, 10_000, dayNs, "US-BILL"));
        operator.send("price", operator.client().setCollateralPrice(1, 980_000));
        operator.send("deposit", operator.client().depositCollateral(9, 1, 10_000_000_000L));
        assertThat(operator.finish().done()).isEqualTo(3);
        for (VenueMirror mirror : List.of(
                operator.venue(), connect(SERVICE, null, Detail.ACCOUNTS).venue())) {
            assertThat(mirror.accounts().get(9).coverMicros(Currency.USD)).isEqualTo(9_751_000_000L);
        }
    }

    private VenueStatus status(OperatorClient operator) {
        return StatusQuery.ask(operator.venue(), RunVenue.CALENDAR, venue.exchange::feed);
    }

    private static VenueStatus.Market market(VenueStatus status) {
        return status.markets().getFirst();
    }

    private OperatorClient connect(int sender, SigningKey key) {
        return connect(sender, key, Detail.LISTINGS);
    }

    private OperatorClient connect(int sender, SigningKey key, Detail detail) {
        ExchangeClient client = new SequencedClient(
                sender, ++epoch, key, venue.exchange, venue.exchange.feed(venue.exchange.lastEventSequence()));
        return OperatorClient.open(client, new VenueMirror(detail));
    }
}
