package org.calx.protocols.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.OrderRequest;
import org.calx.api.event.ExchangeEvent;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.venue.ChildOrder;
import org.calx.broker.venue.ChildReport;
import org.calx.broker.venue.ChildReport.Status;
import org.calx.broker.venue.VenueBook.Level;
import org.calx.broker.venue.VenueCorrection;
import org.calx.broker.venue.VenueFill;
import org.calx.broker.venue.VenueState;
import org.calx.connect.fix.Fields;
import org.calx.connect.internal.fix.OrderReport;
import org.calx.margin.ScenarioArray;
import org.calx.model.BlockKind;
import org.calx.model.BlockTerms;
import org.calx.model.ShortText;
import org.calx.model.Side;
import org.calx.protocols.client.BrokerRig;
import org.calx.testkit.process.Poll;
import org.calx.testkit.venue.SmallVenue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Each type of port against a real gateway, whose book has 10 to 14 lots at each of 2.51 to 2.55 and 2.49 to 2.45. */
class VenuePortsTest extends ConnectedPort {
    @ParameterizedTest
    @ValueSource(strings = {"calx", "calx-binary", "deribit", "fix44", "fix50"})
    void tradesCancelsAndReconcilesAfterARestart(String type) throws IOException {
        open(type);
        assertThat(book.asks()).startsWith(new Level(2_510_000, 10), new Level(2_520_000, 11));
        assertThat(book.bids()).startsWith(new Level(2_490_000, 10));

        ChildOrder swept = buy(1, 25, 2_520_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL);
        ChildOrder resting = buy(2, 5, 2_400_000, ChildOrder.Type.LIMIT);
        buy(3, 5, 2_400_001, ChildOrder.Type.LIMIT);
        until(
                "all three are answered",
                () -> has(1, Status.DONE) && has(2, Status.WORKING) && has(3, Status.REJECTED) && fills.size() == 2);
        until(
                "the market data follows",
                () -> tradedLots == 21 && book.asks().getFirst().equals(new Level(2_530_000, 12)));
        assertThat(reports.get(1L).filledLots()).isEqualTo(21);
        assertThat(fills.values())
                .extracting(fill -> fill.lots() + "@" + fill.priceMicros() + " fee " + fill.feeMicros())
                .containsExactlyInAnyOrder("10@2510000 fee 15000000", "11@2520000 fee 16500000");
        port.cancel(resting);
        until("it is cancelled", () -> has(2, Status.DONE));

        port.close();
        open(type);
        VenueState state = reconcile(swept, resting);
        assertThat(state.fills()).containsExactlyInAnyOrderElementsOf(fills.values());
        assertThat(state.orders())
                .extracting(report -> report.status() + " " + report.filledLots())
                .containsExactly("DONE 21", "DONE 0");
        assertThat(state.account().positionLots()).containsEntry(SYMBOL, 21L);
        assertThat(state.account().availableMicros())
                .isPositive()
                .isLessThan(state.account().equityMicros());
    }

    @ParameterizedTest
    @ValueSource(strings = {"calx", "calx-binary", "deribit", "fix44", "fix50-reset"})
    void aLostAnswerIsNoRejectionAndItsFillsAreFound(String type) throws IOException {
        open(type);
        cable.dropsAnswers = true;
        orderCable.dropsAnswers = true;
        ChildOrder order = buy(7, 20, 2_520_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL);
        until("the venue has the order", () -> {
            List<ExchangeEvent> events = new ArrayList<>();
            venue.tell((_, _, _, event) -> events.add(event));
            return events.stream().anyMatch(ExchangeEvent.Trade.class::isInstance);
        });
        cable.cut();
        orderCable.cut();
        until("it is connected again", () -> connections == 2);

        VenueState state = reconcile(order);
        assertThat(has(7, Status.REJECTED)).isFalse();
        assertThat(state.orders()).extracting(ChildReport::filledLots).containsExactly(20L);
        state.fills().forEach(this::onFill);
        assertThat(fills.values().stream()
                        .mapToLong(fill -> fill.lots() * fill.priceMicros())
                        .sum())
                .isEqualTo(10 * 2_510_000L + 10 * 2_520_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"calx", "deribit", "fix44"})
    void anOrderThatNeverArrivedIsOmittedOnlyOnceItCannotArrive(String type) throws IOException {
        open(type);
        cable.dropsRequests = true;
        ChildOrder order = buy(8, 1, 2_510_000, ChildOrder.Type.LIMIT);
        until("the order is dropped", () -> cable.droppedReads.get() > 0);
        cable.cut();
        until("it is connected again", () -> connections == 2);

        states.clear();
        until("the venue has answered", () -> {
            aheadNs += TimeUnit.MILLISECONDS.toNanos(100);
            port.reconcile(1, List.of(order));
            return !states.isEmpty();
        });
        assertThat(nowNs() - order.sentNs()).isGreaterThanOrEqualTo(OrderNames.IN_FLIGHT_NS);
        assertThat(states.get(1L).orders()).isEmpty();
        assertThat(reports).isEmpty();
    }

    /** The order is a minute old at 10:00. */
    @ParameterizedTest
    @CsvSource({"09:58:00, true", "09:59:30, false"})
    void anOrderIsOmittedOnlyIfTheVenueCannotHaveForgottenIt(String forgottenUntil, boolean isOmitted)
            throws IOException {
        open("fix44");
        ChildOrder order = new ChildOrder(8, SYMBOL, Side.BUY, 1, 2_510_000, ChildOrder.Type.LIMIT, 0, 0, "", nowNs());
        long laterNs = order.sentNs() + TimeUnit.MINUTES.toNanos(1);
        FixReconciliation reconciliation = new FixReconciliation(1, List.of(order), (FixVenue) port, laterNs);
        String answer = "35=8|150=I|39=8|11=b-8|103=99|58=HISTORY_UNAVAILABLE|60=20261126-10:00:00|168=20261126-%s|"
                .formatted(forgottenUntil);
        reconciliation.onStatus(new OrderReport(Fields.of(answer.replace('|', '\u0001'))), null, laterNs);

        assertThat(reconciliation.result(false, laterNs) != null).isEqualTo(isOmitted);
    }

    /** The trades that a port reports are what triggers the broker's stops. */
    @ParameterizedTest
    @ValueSource(strings = {"calx", "fix44"})
    void aBlockIsNotReportedAsATrade(String type) throws IOException {
        open(type);
        venue.offerBlocks();
        BlockTerms terms = new BlockTerms(1, BlockKind.BLOCK, Side.BUY, 255, 10);
        long blockId = venue.done(venue.operator.proposeBlock(
                        SmallVenue.TRADER_ACCOUNT, terms, ShortText.high("deal"), ShortText.low("deal")))
                .reference();
        venue.confirmBlock(blockId, terms, "deal");
        buy(1, 3, 2_510_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL);

        until("the later trade is reported", () -> tradedLots > 0);
        assertThat(tradedLots).isEqualTo(3);
    }

    /** Unlike Calx, Deribit publishes blocks among the other trades. */
    @ParameterizedTest
    @CsvSource({"block_trade_id, 0", "combo_trade_id, 0", "trade_id, 10"})
    void aPublishedTradeIsReportedOnlyIfABookSetItsPrice(String idField, long reportedLots) throws IOException {
        open("deribit");
        Map<String, ?> trade = Map.of("instrument_name", SYMBOL, "price", 3, "amount", 10, idField, "7");
        ((RpcVenue) port)
                .onChannel("trades." + SYMBOL + ".100ms", JsonMapper.shared().valueToTree(List.of(trade)));

        assertThat(tradedLots).isEqualTo(reportedLots);
    }

    @Test
    void aSecondRestingOrderOfOneChildIsCancelledAtOnce() throws IOException {
        open("deribit");
        ChildOrder order = buy(2, 5, 2_500_000, ChildOrder.Type.LIMIT);
        port.send(order);

        until("the duplicate is noticed", () -> !breaks.isEmpty());
        until(
                "only the first rests",
                () -> reconcile(order) != null && book.bids().getFirst().equals(new Level(2_500_000, 5)));
        assertThat(reconcile(order).orders()).extracting(ChildReport::status).containsExactly(Status.WORKING);
        assertThat(has(2, Status.WORKING)).isTrue();
    }

    @Test
    void aBinaryOrderThatNeverArrivedIsRejectedAtTheNextLogon() throws IOException {
        open("calx-binary");
        orderCable.dropsRequests = true;
        buy(8, 1, 2_510_000, ChildOrder.Type.LIMIT);
        orderCable.cut();
        until("it is connected again", () -> connections == 2);
        assertThat(has(8, Status.REJECTED)).isTrue();
        assertThat(reports.get(8L).reason()).startsWith("not executed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"calx", "fix44"})
    void correctionsNameTheirFillsAndComeAgainAfterARestart(String type) throws IOException {
        open(type);
        ChildOrder order = buy(9, 15, 2_510_000, ChildOrder.Type.LIMIT);
        until("ten lots are filled", () -> fills.size() == 1);
        venue.done(venue.operator.bustTrade(BrokerRig.lastTrade(venue)));
        buy(11, 3, 2_520_000, ChildOrder.Type.IMMEDIATE_OR_CANCEL);
        until("three more are filled", () -> fills.size() == 2);
        venue.done(venue.operator.adjustTrade(BrokerRig.lastTrade(venue), 250));
        ChildOrder later = buy(10, 1, 2_400_000, ChildOrder.Type.LIMIT);
        until("the gateway is past the bust", () -> has(10, Status.WORKING));
        assertThat(reconcile(order, later).account().positionLots().getOrDefault(SYMBOL, 0L))
                .isEqualTo(3);
        List<String> ids = fills.values().stream().map(VenueFill::executionId).toList();
        Map<String, Long> expected = Map.of(ids.getFirst(), VenueCorrection.BUSTED, ids.getLast(), 2_500_000L);
        assertThat(corrections).isEqualTo(expected);
        port.close();
        corrections.clear();
        open(type);
        reconcile(order);
        assertThat(corrections).isEqualTo(expected);
        assertThat(breaks).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"calx", "calx-binary", "fix44"})
    void aCutKeepsItsPlaceAndOneThatComesTooLateCancels(String type) throws IOException {
        open(type);
        ChildOrder first = buy(1, 10, 2_500_000, ChildOrder.Type.LIMIT);
        ChildOrder second = buy(2, 10, 2_500_000, ChildOrder.Type.LIMIT);
        until("both rest", () -> has(1, Status.WORKING) && has(2, Status.WORKING));
        port.reduce(first, 8);
        until("the first is cut", () -> cuts.size() == 1);
        port.reduce(first, 6);
        until("it is cut again", () -> cuts.size() == 2);
        assertThat(cuts).containsExactly(new VenueNews.Reduced(1, 8), new VenueNews.Reduced(1, 6));

        venue.done(venue.operator.submitOrder(OrderRequest.limit(SmallVenue.MAKER_ACCOUNT, 1, Side.SELL, 250, 9)));
        port.reduce(second, 2);
        until("both have ended", () -> has(1, Status.DONE) && has(2, Status.DONE) && fills.size() == 2);
        assertThat(List.of(reports.get(1L).filledLots(), reports.get(2L).filledLots()))
                .containsExactly(6L, 3L);
    }

    @ParameterizedTest
    @ValueSource(strings = "fix44")
    void anExecutionReportThatRejectsACancelLeavesItsOrder(String type) throws IOException {
        open(type);
        buy(1, 10, 2_500_000, ChildOrder.Type.LIMIT);
        until("it rests", () -> has(1, Status.WORKING));
        for (String id : List.of("b-1.cancel", "b-1")) {
            assertThat(has(1, Status.WORKING)).isTrue();
            ((FixVenue) port)
                    .onReport(
                            new OrderReport(Fields.of(("35=8|150=8|39=8|14=0|11=" + id + "|").replace('|', '\u0001'))));
        }
        assertThat(has(1, Status.REJECTED)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = "calx")
    void aRequestForQuotesReachesTheMakers(String type) throws IOException {
        open(type);
        port.requestQuotes(1, SYMBOL, Side.BUY, 40);
        List<ExchangeEvent.QuoteRequested> requests = new ArrayList<>();
        until("it is published", () -> {
            venue.tell((_, _, _, event) -> {
                if (event instanceof ExchangeEvent.QuoteRequested request) {
                    requests.add(request);
                }
            });
            return !requests.isEmpty();
        });
        assertThat(requests.getFirst().quantityLots()).isEqualTo(40);
    }

    @Test
    void theVenuesMarginCallIsABreak() throws IOException {
        open("calx");
        ChildOrder order = buy(9, 10, 2_510_000, ChildOrder.Type.LIMIT);
        until("ten lots are filled", () -> fills.size() == 1);
        venue.done(venue.operator.setMarginCallTime(TimeUnit.HOURS.toNanos(1)));
        venue.done(venue.operator.setRiskArray(1, 2, ScenarioArray.ofFuture(50_000_000_000L)));
        venue.done(venue.operator.callMargin(SmallVenue.TRADER_ACCOUNT));
        Poll.slowlyUntil("the gateway has the call", () -> reconcile(order) != null && !breaks.isEmpty());
        assertThat(breaks.getFirst()).matches("of [\\d.]+ USD on the broker is due at 20.*Z");
    }
}
