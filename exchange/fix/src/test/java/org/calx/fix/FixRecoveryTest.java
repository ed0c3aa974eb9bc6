package org.calx.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.calx.api.event.ExchangeEvent;
import org.calx.app.UserError;
import org.calx.fix.message.FixVersion;
import org.calx.model.Side;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FixRecoveryTest {
    private static final String BID = "54=1|38=5|40=2|44=2.5|59=1";

    @TempDir
    Path folder;

    private FixVenue venue;
    private FixClient trader;

    @BeforeEach
    void logOn() {
        venue = new FixVenue(folder);
        trader = venue.trader(FixVersion.FIX44);
    }

    @AfterEach
    void close() {
        trader.close();
        venue.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void fillsWhileTheGatewayIsDownAreResentOnce(boolean readsWholeHistory) {
        trader.order("a", BID).expect("150=0");
        trader.send("G", "11=b|41=a|60=NOW|55=" + SmallVenue.SYMBOL + "|" + BID.replace("38=5", "38=6"))
                .expect("150=5");
        venue.makerOrder(Side.SELL, 250, 1);
        trader.expect("150=F|14=1");
        venue.crash();
        venue.makerOrder(Side.SELL, 250, 2);
        venue.start(readsWholeHistory ? 0 : venue.lastEventSequence());
        venue.crash();
        venue.start(readsWholeHistory ? 0 : venue.lastEventSequence());

        assertThat(trader.recover()).singleElement().satisfies(fill -> fill.has("150=F|11=b|32=2|14=3|151=3|6=2.5"));
        trader.send("F", "11=c|41=b|54=1|60=NOW|55=" + SmallVenue.SYMBOL).expect("150=4|14=3");
    }

    @Test
    void anOrderWhoseResultWasNotReadIsReportedAfterTheRestart() {
        venue.holdsEvents = true;
        trader.order("a", "54=1|38=5|40=1").order("b", "54=1|38=5|40=2|44=9").order("c", BID);
        Poll.until("the exchange has the orders", () -> venue.traderOrders().size() == 2);
        venue.crash();
        venue.start(0);
        List<FixClient.Received> missed = trader.recover();
        assertThat(missed)
                .extracting(report -> report.get(11) + report.get(150))
                .containsExactly("a0", "aF", "b8", "c0");
        missed.get(2).has("58=PRICE_OUT_OF_BAND*");
    }

    @Test
    void anOrderThatNeverReachedTheExchangeIsRejected() {
        venue.dropsCommands = true;
        trader.order("a", BID)
                .send("F", "11=b|41=a|54=1|60=NOW|55=" + SmallVenue.SYMBOL)
                .send("1", "112=sync")
                .expect("35=0|112=sync");
        venue.crash();
        venue.start(0);
        assertThat(trader.recover())
                .satisfiesExactly(
                        order -> order.has("150=8|11=a|58=NOT_EXECUTED*"),
                        cancel -> cancel.has("35=9|11=b|58=NOT_EXECUTED*"));
        assertThat(venue.traderOrders()).isEmpty();
    }

    @Test
    void aRepeatedOrderIsNeverEnteredTwice() {
        String order = "11=a|55=" + SmallVenue.SYMBOL + "|60=20261126-10:00:00|54=1|38=1|40=1";
        String orderId = trader.send("D", order).drain().getFirst().get(37);
        int next = trader.nextOut;
        trader.nextOut = 2;
        trader.send("D", "43=Y|122=20060101-00:00:00|" + order).nextOut = next;
        trader.send("D", "97=Y|" + order).expect("150=I|39=2|37=" + orderId);
        trader.send("D", order).expect("150=8|103=6|39=2");

        // A gateway without the session, as after a failover to another one.
        venue.stop();
        venue.mark(1, 2_500_000);
        venue.startAfterPruning();
        try (FixClient again = venue.trader(FixVersion.FIX44)) {
            assertThat(again.nextIn).isEqualTo(2);
            again.send("D", "97=Y|" + order).expect("150=I|37=" + orderId);
        }
        assertThat(venue.traderOrders()).hasSize(1);
    }

    @Test
    void aRepeatThatIsTooOldToCheckIsNotEntered() {
        trader.send("D", "97=Y|11=old|60=20060101-00:00:00|55=" + SmallVenue.SYMBOL + "|" + BID)
                .expect("150=8|103=8|58=DEADLINE_PASSED: the repeat is too old*");
        assertThat(venue.traderOrders()).isEmpty();
        trader.send("D", "97=Y|11=new|60=NOW|55=" + SmallVenue.SYMBOL + "|" + BID)
                .expect("150=0");
    }

    @Test
    void aGapInTheClientsMessagesIsFilledInOrder() {
        trader.nextOut = 4;
        trader.order("late", BID).expect("35=2|7=2");
        trader.nextOut = 2;
        trader.send("D", "43=Y|122=20060101-00:00:00|11=early|60=NOW|55=" + SmallVenue.SYMBOL + "|" + BID)
                .send("4", "43=Y|123=Y|36=4");
        trader.expect("150=0|11=early");
        trader.nextOut = 4;
        trader.send("D", "43=Y|122=20060101-00:00:00|11=late|60=NOW|55=" + SmallVenue.SYMBOL + "|" + BID)
                .expect("150=0|11=late");
        assertThat(trader.drain()).isEmpty();
        assertThat(venue.traderOrders()).hasSize(2);
    }

    @Test
    void aResetSurvivesARestartAndOrdersSurviveTheReset() {
        trader.order("a", BID).expect("150=0");
        trader.send("5", "").expect("35=5");
        trader.nextOut = 1;
        trader.nextIn = 1;
        trader.reconnect()
                .sendLogon(SmallVenue.KEY, SmallVenue.SECRET, "|141=Y")
                .expect("35=A|34=1|141=Y");
        venue.crash();
        venue.makerOrder(Side.SELL, 250, 5);
        venue.start(0);
        trader.nextIn = 1;
        assertThat(trader.recover()).singleElement().satisfies(fill -> fill.has("34=2|11=a|39=2"));
    }

    /** QuickFIX/J 461. Engines fill the gap up to the Logout, or over it. */
    @ParameterizedTest
    @ValueSource(ints = {5, 6})
    void aLogoutBeyondAGapIsAnsweredAfterTheResend(int newSeqNo) {
        trader.nextOut = 5;
        trader.send("5", "").expect("35=2|7=2");
        trader.nextOut = 2;
        trader.send("D", "43=Y|122=20200101-00:00:00|11=lost|55=" + SmallVenue.SYMBOL + "|60=NOW|" + BID)
                .expect("150=0|11=lost");
        trader.send("4", "43=Y|122=20200101-00:00:00|123=Y|36=" + newSeqNo).expect("35=5");
        assertThat(trader.read()).isNull();

        trader.nextOut = 6;
        trader.reconnect().logOn(SmallVenue.KEY, SmallVenue.SECRET, "");
        assertThat(trader.drain()).isEmpty();
    }

    /** QuickFIX/Go 645, where such a Logout used up the first missing number. */
    @Test
    void aGapThatALogoutLeavesOpenIsRequestedAtTheNextLogon() {
        trader.nextOut = 5;
        trader.send("5", "").expect("35=2|7=2");
        venue.crash();
        venue.start(0);
        trader.reconnect().logOn(SmallVenue.KEY, SmallVenue.SECRET, "").expect("35=2|7=2");
    }

    @Test
    void cancelOnDisconnectIsReportedAtTheNextLogon() {
        trader.order("stays", BID).expect("150=0");
        trader.send("5", "").expect("35=5");
        trader.reconnect()
                .logOn(SmallVenue.KEY, SmallVenue.SECRET, "|9001=Y")
                .order("goes", BID)
                .expect("150=0");
        trader.close();
        Poll.until("the order is cancelled", () -> !venue.events(ExchangeEvent.OrderCancelled.class)
                .isEmpty());
        venue.awaitGateway();
        assertThat(trader.recover()).singleElement().satisfies(cancel -> cancel.has("11=goes|150=4|58=DISCONNECTED"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 50})
    void sessionsOfAnotherHistoryAreForgotten(int moreCommands) {
        trader.order("a", BID).expect("150=0");
        venue.close();
        venue = new FixVenue(folder.resolve("other"));
        venue.stop();
        IntStream.range(0, moreCommands).forEach(_ -> venue.mark(1, 2_500_000));
        venue.startIn(folder);
        trader = venue.trader(FixVersion.FIX44);
        trader.order("a", BID).expect("34=2|150=0");
    }

    @Test
    void aSecondGatewayCannotUseTheFolder() {
        assertThatThrownBy(() -> FixAcceptor.open(FixSettings.local(0, folder)))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("in use by another gateway");
    }

    @Test
    void aForgottenOrderHasAnotherCodeThanAnAbsentOneAlsoAfterARestart() {
        String status = "11=a|54=1|55=" + SmallVenue.SYMBOL;
        trader.send("H", status).expect("150=I|39=8|103=5");
        trader.send("H", status + "|37=123").expect("150=I|39=8|103=99");
        trader.order("a", "54=1|38=1|40=1").drain();
        venue.stop();
        venue.mark(1, 2_500_000);
        venue.startAfterPruning();

        String forgottenUntil;
        try (FixClient again = venue.trader(FixVersion.FIX44)) {
            forgottenUntil = again.send("H", status)
                    .expect("150=I|39=8|103=99|58=HISTORY_UNAVAILABLE*")
                    .get(168);
            assertThat(forgottenUntil).startsWith("20");
        }
        venue.crash();
        venue.start(0);
        try (FixClient later = venue.connect(FixVersion.FIX44, "LATER").logOn(SmallVenue.KEY, SmallVenue.SECRET, "");
                FixClient maker =
                        venue.connect(FixVersion.FIX44, "MAKER").logOn(FixVenue.MAKER_KEY, SmallVenue.SECRET, "")) {
            later.send("H", status).expect("103=99|168=" + forgottenUntil);
            maker.send("H", status).expect("103=5");
        }
    }
}
