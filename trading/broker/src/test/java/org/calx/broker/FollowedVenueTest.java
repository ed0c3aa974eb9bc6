package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.calx.broker.client.BrokerException;
import org.calx.broker.core.Input;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.MarginCall;
import org.calx.broker.internal.StatementText;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.money.Statement;
import org.junit.jupiter.api.Test;

/** Margin, business days, close-outs and exercises. */
class FollowedVenueTest extends FollowedVenue {
    @Test
    void marginIsThePortfoliosAndAPutHedges() {
        trade("ann", JAN, 10, 250);
        trade("ann", FEB, -4, 250);
        // 6 x 300 + 4 x 40
        assertThat(account("ann").marginMicros()).isEqualTo(1_960 * Desk.DOLLAR);
        trade("bob", FEB, 10, 250);
        trade("bob", PUT, 10, 10);
        assertThat(account("bob").cashMicros()).isEqualTo((4_000 - 730) * Desk.DOLLAR);
        // At two thirds down 10 x (200 - 150), and in full 10 x (300 - 240). The puts count as 10 spreads of 40.
        assertThat(account("bob").marginMicros()).isEqualTo((600 + 400) * Desk.DOLLAR);
        trade("bob", JAN, 7, 250);
        assertThatThrownBy(() -> trade("bob", PUT, -10, 10)).hasMessageContaining("needs");
    }

    @Test
    void eachMissedDayGetsItsVariationStatementAndCall() {
        trade("ann", JAN, 10, 250);
        rig.startFile();
        VenueNews.Days days =
                new VenueNews.Days(DAY + 2, List.of(price(JAN, DAY, 230, false), price(JAN, DAY + 1, 225, false)));
        rig.venue("a").mark(JAN, 225 * CENT);
        rig.run(600);
        news(days);
        news(days);
        List<Statement> statements = rig.reports().statements("ann");
        assertThat(statements)
                .extracting(Statement::date, day -> day.balances().getFirst().cashMicros() / CENT)
                .containsExactly(
                        tuple("2027-01-28", 254_000L), tuple("2027-01-29", 217_500L), tuple("2027-01-30", 217_500L));
        assertThat(StatementText.csv(statements.getFirst()))
                .contains("daily settlement,JAN,10,2.30,USD,-1460.00\r\n", "please pay 460.00");
        rig.startFile();
        assertThat(rig.reports().marginCalls())
                .containsExactly(new MarginCall("ann", "2027-01-28", 825 * Desk.DOLLAR, true));
        rig.apply(new Input.Pay("ann", "USD", 825 * Desk.DOLLAR, "<call>"));
        rig.run(200);
        assertThat(rig.reports().marginCalls()).isEmpty();
        assertThat(StatementText.html(rig.reports().statements("ann").getLast()))
                .contains("&lt;call&gt;");
    }

    @Test
    void aCloseOutIsSharedProRataAndBookedOnce() {
        trade("ann", JAN, 6, 250);
        trade("bob", JAN, 3, 250);
        row(VenueNews.Row.OWN_TRADE, JAN, 9, 250);
        rig.startFile();
        row("position_move", JAN, 3, 240);
        lastId--;
        row("position_move", JAN, 3, 240);
        assertThat(List.of(lots("ann"), lots("bob"), lots("house")))
                .containsExactly(Map.of(JAN, 2L), Map.of(JAN, 1L), Map.of());
        assertThat(account("ann").cashMicros()).isEqualTo((4_000 - 4 * 73) * Desk.DOLLAR);
    }

    @Test
    void optionsThatOffsetWithinTheBrokerAreExercisedToo() {
        trade("ann", PUT, 3, 10);
        trade("bob", PUT, -2, 10);
        row(VenueNews.Row.OWN_TRADE, PUT, 1, 10);
        row("exercise", PUT, 0, 0);
        row("exercise", FEB, -1, 250);
        news(new VenueNews.Days(DAY + 1, List.of(price(FEB, DAY, 240, false), price(PUT, DAY, 0, true))));
        assertThat(List.of(lots("ann"), lots("bob"), lots("house")))
                .containsExactly(Map.of(FEB, -3L), Map.of(FEB, 2L), Map.of());
        // The premium of 73.00 a lot comes back as variation.
        assertThat(List.of(account("ann").cashMicros(), account("bob").cashMicros()))
                .containsOnly(4_000 * Desk.DOLLAR);
        assertThatThrownBy(() -> trade("ann", PUT, 1, 10)).hasMessageContaining("no instrument");
        assertThat(rig.reports().segregation().getFirst().excessMicros()).isZero();
    }

    private void exercise(String client, String reference, long lots) {
        rig.apply(new Input.Extended(new Change.ExerciseOption(client, reference, PUT, lots)));
    }

    private List<String> exercises() {
        return rig.reports().exercises("*").stream()
                .map(part -> part.venue() + " " + part.lots() + " " + part.status())
                .toList();
    }

    @Test
    void aCloseOutTakesTheHousesLotsAndThenThoseWithoutMargin() {
        rig.apply(new Input.Extended(new Change.EditClient("cat", null, Map.of())));
        rig.apply(new Input.Pay("cat", "USD", 100_000 * CENT, "wire"));
        trade("cat", JAN, 2, 250);
        rig.apply(new Input.TakeOver("cat", JAN));
        trade("ann", JAN, 4, 250);
        trade("bob", JAN, 12, 250);
        row(VenueNews.Row.OWN_TRADE, JAN, 18, 250);
        // Bob has 4,000 - 12 x 73 against a margin of 3,600.
        mark(JAN, 240);
        row("position_move", JAN, 11, 235);
        assertThat(List.of(lots("ann"), lots("bob"), lots("house")))
                .containsExactly(Map.of(JAN, 4L), Map.of(JAN, 7L), Map.of());
    }

    @Test
    void theHouseIsAssignedAndExercisesLikeAClient() {
        trade("ann", PUT, -3, 10);
        rig.apply(new Input.TakeOver("ann", PUT));
        trade("bob", PUT, -3, 10);
        row(VenueNews.Row.OWN_TRADE, PUT, -6, 10);
        row("exercise", PUT, -4, 0);
        row("exercise", FEB, 2, 250);
        assertThat(List.of(lots("bob"), lots("house"))).containsOnly(Map.of(PUT, -2L, FEB, 1L));

        trade("ann", PUT, 4, 10);
        rig.apply(new Input.TakeOver("ann", PUT));
        news(new VenueNews.Days(DAY + 1, List.of(price(FEB, DAY, 240, false), price(PUT, DAY, 0, true))));
        assertThat(List.of(lots("bob"), lots("house"))).containsExactly(Map.of(FEB, 3L), Map.of(FEB, -1L));
    }

    @Test
    void aWriterWhomTheVenueDoesNotAssignKeepsNoFuture() {
        trade("bob", PUT, -3, 10);
        news(new VenueNews.Days(DAY + 1, List.of(price(FEB, DAY, 240, false), price(PUT, DAY, 0, true))));
        assertThat(List.of(lots("bob"), lots("house"))).containsOnly(Map.of());
    }

    @Test
    void anEarlyExerciseGoesToTheClientThatAskedAlsoAfterARestart() {
        trade("ann", PUT, 4, 10);
        trade("bob", PUT, 4, 10);
        row(VenueNews.Row.OWN_TRADE, PUT, 8, 10);
        assertThatThrownBy(() -> exercise("ann", "e", 2)).hasMessageContaining("not in the money");
        mark(FEB, 240);
        assertThatThrownBy(() -> exercise("ann", "e", 5)).hasMessageContaining("has 4 lots");
        exercise("ann", "e", 2);
        exercise("ann", "e", 2);
        assertThatThrownBy(() -> exercise("ann", "e", 1)).hasMessageContaining("other terms");
        assertThatThrownBy(() -> trade("ann", PUT, -4, 10)).hasMessageContaining("pending");

        rig.startFile();
        rig.run(11_000);
        assertThat(exercises()).containsExactly("a 2 PENDING");
        news(new VenueNews.Days(DAY, List.of()));
        rig.run(11_000);
        assertThat(exercises()).containsExactly("a 2 UNKNOWN");
        assertThat(rig.reports().routes().getFirst().breaks())
                .singleElement()
                .asString()
                .contains("for ann");

        row("exercise", PUT, 6, 0);
        row("exercise", FEB, -2, 250);
        assertThat(List.of(lots("ann"), lots("bob"), lots("house")))
                .containsExactly(Map.of(PUT, 2L, FEB, -2L), Map.of(PUT, 4L), Map.of());
        assertThat(exercises()).containsExactly("a 2 DONE");
        assertThat(rig.reports().routes().getFirst().breaks()).isEmpty();
    }

    @Test
    void whatTheVenueDoesNotHoldIsAssignedWithinTheBroker() {
        trade("ann", PUT, 3, 10);
        trade("bob", PUT, -2, 10);
        mark(FEB, 240);
        exercise("ann", "e", 3);
        news(new VenueNews.NotExercised(
                rig.reports().exercises("ann").getFirst().exerciseId(), "not_enough_funds"));
        assertThat(exercises()).containsExactly("a 1 REJECTED", " 2 DONE");
        assertThat(List.of(lots("ann"), lots("bob"), lots("house")))
                .containsExactly(Map.of(PUT, 1L, FEB, -2L), Map.of(FEB, 2L), Map.of());
    }

    @Test
    void anExerciseNeedsTheFuturesMargin() {
        trade("ann", PUT, 20, 10);
        mark(FEB, 249);
        // 4,000 - 20 x 73 for the puts + 20 x 7.30 of gain, against 20 x 300
        assertThatThrownBy(() -> exercise("ann", "e", 20)).hasMessageContaining("needs 3314");
        assertThat(exercises()).isEmpty();
    }

    @Test
    void writersTakeTurnsAtOddAssignmentsAlsoAcrossARestart() {
        trade("ann", PUT, -4, 10);
        trade("bob", PUT, -4, 10);
        row(VenueNews.Row.OWN_TRADE, PUT, -8, 10);
        row("exercise", PUT, -7, 0);
        row("exercise", FEB, 1, 250);
        trade("ann", PUT, -1, 10);
        row(VenueNews.Row.OWN_TRADE, PUT, -8, 10);
        rig.startFile();
        row("exercise", PUT, -7, 0);
        row("exercise", FEB, 2, 250);
        assertThat(List.of(lots("ann"), lots("bob")))
                .containsExactly(Map.of(PUT, -4L, FEB, 1L), Map.of(PUT, -3L, FEB, 1L));
    }

    @Test
    void aRejectionNamesTheKindsThatTheBrokerDoesNotOffer() {
        assertThatThrownBy(() -> trade("ann", "H100-PERPETUAL", 1, 250))
                .isInstanceOfSatisfying(BrokerException.class, rejection -> assertThat(rejection.reason())
                        .isEqualTo(BrokerException.Reason.UNKNOWN_INSTRUMENT))
                .hasMessageContainingAll("H100-PERPETUAL", "perpetuals, deliverable forwards or payoffs");
        assertThat(rig.venue("a").history()).isEmpty();
    }
}
