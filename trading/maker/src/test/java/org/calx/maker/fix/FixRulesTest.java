package org.calx.maker.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.calx.maker.fix.ScriptedFixVenue.CALL;
import static org.calx.maker.fix.ScriptedFixVenue.FUTURE;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.connect.fix.Tag;
import org.calx.maker.Decision;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Month;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.OrderPolicy;
import org.calx.maker.port.Port;
import org.calx.maker.port.RateLimit;
import org.calx.model.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The FIX connector against what FIX 4.4 and 5.0 SP2 allow a venue to send, in virtual time. */
class FixRulesTest {
    private static final int FUTURE_ID = 1;
    private static final int CALL_ID = 2;

    @TempDir
    Path folder;

    private final ScriptedFixVenue venue = new ScriptedFixVenue();
    private Map<String, BigDecimal> ticks = Map.of("H100", new BigDecimal("0.01"));
    private List<String> positionTypes = List.of();
    private OrderPolicy policy = OrderPolicy.DEFAULT;
    private String account = "7";
    private String mmpGroup = "";

    private Port open() {
        return venue.open(
                new FixDoor(
                                FixDoor.Version.FIX44,
                                "127.0.0.1",
                                0,
                                Optional.empty(),
                                new FixDoor.Key("MAKER", "VENUE", "", "", account),
                                300,
                                true,
                                new FixDoor.Sequence(folder, false, Optional.empty()),
                                policy,
                                new FixDoor.Dialect(ticks, positionTypes))
                        .withMmpGroup(mmpGroup),
                "H100");
    }

    @AfterEach
    void close() {
        venue.close();
    }

    private Month month() {
        return venue.port.take(0).months().getFirst();
    }

    @ParameterizedTest
    @CsvSource({
        "702=3|703=SOD|704=40|703=TOT|704=5|703=FIN|704=45, , 45",
        "702=2|703=TOT|704=7|705=2|703=SOD|704=40, , 45",
        "702=2|703=SOD|705=40|703=TQ|704=5, , -35",
        "702=3|703=SOD|704=40|703=TQ|704=5|703=TOT|704=5, , 45",
        "702=1|703=SOD|704=40, , 40",
        "702=1|703=TQ|704=5, , 5",
        "702=3|703=SOD|704=40|703=TOT|704=5|703=FIN|704=40, SOD TOT, 45",
        "702=2|703=SOD|704=40|703=TQ|704=45, TQ, 45"
    })
    void aPositionIncludesWhatWasCarriedOver(String entries, String types, long lots) {
        positionTypes = types == null ? List.of() : List.of(types.split(" "));
        venue.positions("727=1|55=H100-F|" + entries);
        open();
        assertThat(month().holding().lots()).isEqualTo(lots);
    }

    @Test
    void positionReportsWithoutACountAreAllRead() {
        venue.positions(
                "55=H100-F|702=1|703=SOD|704=40",
                "55=H100-C|702=1|703=FIN|705=3",
                "55=H100-F|702=1|703=TOT|704=5",
                "55=H100-G|702=1|703=FIN|704=9");
        Port port = open();
        venue.send("35=d|" + FUTURE.replace("H100-F", "H100-G"));
        assertThat(List.of(1, 2, 3))
                .extracting(id -> port.instrument(id).holding().lots())
                .containsExactly(45L, -3L, 9L);
    }

    @Test
    void aRejectedPositionRequestIsLoggedWithItsRemedy() {
        account = "";
        assertThat(open().isReady()).isTrue();
        assertThat(venue.log)
                .singleElement()
                .asString()
                .contains("RequestForPositions (AN)", "Required tag missing", "Set account");
    }

    @Test
    void aCarriedPositionIsNoProfitButItsMoveIs() {
        venue.positions("727=1|55=H100-F|702=1|703=FIN|704=45");
        Port port = open();
        Picture before = port.take(0);
        assertThat(before.equityMicros() - before.depositedMicros()).isZero();

        venue.send("35=X|268=1|279=0|269=2|55=H100-F|270=2.01|271=1");
        Picture after = port.take(0);
        assertThat(after.equityMicros() - after.depositedMicros()).isEqualTo(45L * 730 * -500_000);
    }

    /** Messages are separated by blanks. */
    @ParameterizedTest
    @CsvSource({
        "a delete by id alone, X|268=1|279=0|269=0|278=a|55=H100-F|270=2.50|271=5 X|268=1|279=2|278=a, , 0",
        "a change by id alone, X|268=1|279=0|269=0|278=a|55=H100-F|270=2.50|271=5 X|268=1|279=1|278=a|271=3, 250, 3",
        "an id after another instrument, X|268=2|279=0|269=0|278=a|55=H100-F|270=2.50|271=5|279=0|269=0|278=b|270=2.30|271=1"
                + " X|268=2|279=0|269=0|278=c|55=H100-C|270=0.10|271=1|279=2|278=a, 230, 1",
        "a renamed id, X|268=1|279=0|269=0|278=a|55=H100-F|270=2.50|271=5 X|268=1|279=1|278=b|280=a|270=2.40, 240, 5",
        "ids after a snapshot without, W|55=H100-F|268=1|269=0|270=2.50|271=5 X|268=1|279=0|269=0|278=a|55=H100-F|270=2.40|271=2, 240, 2",
        "a deep snapshot, W|55=H100-F|268=2|269=0|270=2.50|271=5|269=0|270=2.49|271=7, 250, 5",
        "a delete by price, W|55=H100-F|268=2|269=0|270=2.50|271=5|269=0|270=2.49|271=7 X|268=1|279=2|269=0|55=H100-F|270=2.50, 249, 7",
        "a late delete, W|55=H100-F|268=1|269=0|270=2.50|271=5 X|268=2|279=0|269=0|55=H100-F|270=2.51|271=1|279=2|269=0|270=2.50, 251, 1",
        "positions that shift, W|55=H100-F|268=2|269=0|270=2.50|271=5|290=1|269=0|270=2.49|271=7|290=2"
                + " X|268=1|279=0|269=0|55=H100-F|270=2.51|271=1|290=1 X|268=1|279=2|269=0|55=H100-F|290=1, 250, 5",
        "a level beyond the depth, W|55=H100-F|268=1|269=0|270=2.50|271=5|1023=1"
                + " X|268=1|279=0|269=0|55=H100-F|270=2.51|271=1|1023=1 X|268=1|279=2|269=0|55=H100-F|1023=1, , 0",
        "a size of 0, W|55=H100-F|268=1|269=0|270=2.50|271=5 X|268=1|279=1|269=0|55=H100-F|270=2.50|271=0, , 0"
    })
    void theBestBidFollowsEveryWayToAddressAnEntry(String name, String messages, Long bidTicks, long bidLots) {
        Port port = open();
        List.of(messages.split(" ")).forEach(message -> venue.send("35=" + message));
        assertThat(port.bestTicks(FUTURE_ID, Side.BUY))
                .as(name)
                .isEqualTo(bidTicks == null ? Month.NO_PRICE : bidTicks);
        assertThat(port.instrument(FUTURE_ID).bestLots(Side.BUY)).isEqualTo(bidLots);
    }

    /** The settlement price is 2.51 to begin with. */
    @ParameterizedTest
    @CsvSource({
        "X|268=1|279=0|269=2|55=H100-F|270=2.01, 2010000",
        "W|55=H100-F|268=2|269=2|270=2.01|269=6|270=2.51, 2010000",
        "X|268=1|279=0|269=2|55=H100-F|270=2.01 X|268=1|279=0|269=6|55=H100-F|270=2.51, 2010000",
        "X|268=1|279=0|269=2|55=H100-F|270=2.01 X|268=1|279=0|269=6|55=H100-F|270=2.03, 2030000",
        "X|268=1|279=0|269=2|55=H100-F|270=2.01 X|268=1|279=0|269=6|55=H100-F|270=2.52|286=4, 2010000",
        "W|55=H100-F|268=2|269=2|270=2.01|272=20261201|269=6|270=2.40|272=20261202, 2400000",
        "W|55=H100-F|268=2|269=0|270=2.00|271=1|269=1|270=2.02|271=1, 2020000"
    })
    void theMarkFollowsTheMarketAndNotAnOldSettlement(String messages, long markMicros) {
        open();
        List.of(messages.split(" ")).forEach(message -> venue.send("35=" + message));
        assertThat(month().markMicros()).isEqualTo(markMicros);
    }

    /** By Black's formula 0.20 at 2.51 implies a total deviation of 0.1955, which at 2.01 gives 0.029. */
    @Test
    void anOptionsSettlementPriceMovesWithItsFuture() {
        open();
        assertThat(month().options().getFirst().markMicros()).isEqualTo(200_000);
        venue.send("35=X|268=1|279=0|269=2|55=H100-F|270=2.01");
        assertThat(month().options().getFirst().markMicros()).isBetween(28_000L, 30_000L);
    }

    @Test
    void aVenueThatListsNoTickNeedsOneConfigured() {
        ticks = Map.of();
        assertThatExceptionOfType(VenueRefusal.class).isThrownBy(this::open).withMessageContaining("set ticks.H100");
    }

    @Test
    void optionsOnFuturesAreQuotedSpreadsAreNotAndMisfitsAreLogged() {
        venue.list(
                FUTURE,
                "55=H100-P|167=OOF|201=0|541=20991231|202=2.5",
                "55=H100-S|167=MLEG|461=FMXXSX|541=20991231",
                "55=H100-M|167=FUT|200=209912",
                CALL);
        Port port = open();
        assertThat(month().options()).extracting(Picture.Option::isCall).containsExactly(false, true);
        assertThat(port.instrument(4)).isNull();
        assertThat(venue.log).singleElement().asString().contains("H100-M", "MaturityMonthYear");
    }

    @Test
    void aRejectedSecurityListEndsTheStart() {
        venue.answers.put("x", request -> List.of("35=y|320=" + request.text(Tag.SECURITY_REQ_ID) + "|560=3"));
        assertThatExceptionOfType(VenueRefusal.class)
                .isThrownBy(this::open)
                .withMessageContaining("SecurityRequestResult (560) 3");
    }

    @Test
    void tradingStatusIsSubscribedAndIndicationsDoNotChangeIt() {
        venue.answers.put("e", request -> List.of("35=f|55=" + request.text(Tag.SYMBOL) + "|326=2"));
        open();
        assertThat(month().isOpen()).isFalse();
        assertThat(month().options().getFirst().bid().isBusy()).isTrue();
        venue.send("35=f|55=H100-F|326=17", "35=f|55=H100-F|326=5");
        assertThat(month().isOpen()).isTrue();
    }

    @Test
    void anInstrumentWithoutMarketDataIsLoggedNotQuotedAndRequestedAgain() {
        var refresh = venue.answers.put(
                "V", request -> List.of("35=Y|262=" + request.text(Tag.MD_REQ_ID) + "|281=3|58=not entitled"));
        Port port = open();
        assertThat(port.instrument(CALL_ID).isOpen()).isFalse();
        assertThat(venue.log.getFirst()).contains("H100-F is not quoted", "not entitled", "MDReqRejReason (281) 3");
        venue.answers.put("V", refresh);
        venue.run(61);
        assertThat(port.instrument(CALL_ID).isOpen()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "35=8|11=ID|55=H100-C|54=1|150=8|39=8|14=0|151=0|103=3|58=no credit",
        "35=j|372=D|379=ID|380=0|58=no credit",
        "35=3|45=NUMBER|58=no credit"
    })
    void everyKindOfOrderRejectIsLoggedAndFreesTheSide(String reject) {
        venue.answers.put(
                "D",
                order -> List.of(
                        reject.replace("ID", order.text(Tag.CL_ORD_ID)).replace("NUMBER", "" + venue.number(order))));
        Port port = open();
        for (int cycle = 0; cycle < 200; cycle++) {
            port.quote(CALL_ID, Side.BUY, 15, 5);
            venue.run(0.1);
        }
        // After 0, 1, 3, 7 and 15 seconds.
        assertThat(venue.received("D")).hasSize(5);
        assertThat(venue.log.getFirst()).contains("H100-C rejected: no credit");
    }

    @Test
    void aRejectedQuoteIsLogged() {
        open();
        venue.send("35=AI|117=q|55=H100-C|297=5|58=too wide");
        assertThat(venue.log).containsExactly("Quote (S) in H100-C rejected: too wide");
    }

    @Test
    void anOrderWhoseAmendmentIsRejectedIsCancelled() {
        venue.answers.put("G", order -> List.of("35=9|11=" + order.text(Tag.CL_ORD_ID) + "|39=0|434=2|102=2"));
        Port port = open();
        port.quote(CALL_ID, Side.BUY, 15, 5);
        venue.run(0.1);
        port.quote(CALL_ID, Side.BUY, 14, 5);
        venue.run(0.1);
        assertThat(venue.received("F")).hasSize(1);
        assertThat(port.quoted(CALL_ID, Side.BUY).lots()).isZero();
    }

    @Test
    void onlyOwnOrdersAreCancelledAtStartAndShutdown() {
        venue.answers.put("AF", request -> List.of("owner1", "1T2", "tqmtwqQ5").stream()
                .map(id -> "35=8|584=" + request.text(Tag.MASS_STATUS_REQ_ID) + "|11=" + id
                        + "|55=H100-C|54=1|44=0.1|150=I|39=0|14=0|151=1")
                .toList());
        Port port = open();
        assertThat(port.isReady()).isTrue();
        port.quote(CALL_ID, Side.SELL, 25, 5);
        var cancelled = port.cancelAll();
        venue.run(0.1);

        assertThat(cancelled).isCompleted();
        assertThat(venue.received("q")).isEmpty();
        assertThat(venue.received("F"))
                .extracting(cancel -> cancel.text(Tag.ORIG_CL_ORD_ID))
                .containsExactly("tqmtwqQ5", venue.received("D").getFirst().text(Tag.CL_ORD_ID));
    }

    @Test
    void theWholeAccountIsCancelledIfConfigured() {
        policy = new OrderPolicy(true, Optional.empty());
        venue.answers.put("q", _ -> List.of("35=r|530=7|531=7"));
        assertThat(open().isReady()).isTrue();
        assertThat(venue.received("q")).hasSize(1);
    }

    @Test
    void aConfiguredRateLimitIsKept() {
        policy = new OrderPolicy(false, Optional.of(new RateLimit(2, 2)));
        Port port = open();
        for (int cycle = 0; cycle < 200; cycle++) {
            port.quote(CALL_ID, Side.BUY, 15, port.quoted(CALL_ID, Side.BUY).lots() == 0 ? 5 : 0);
            venue.run(0.05);
        }
        double seconds = 200 * 0.06;
        assertThat(venue.received("D").size() + venue.received("F").size())
                .isBetween((int) seconds, (int) (2 + 2 * seconds));
    }

    @Test
    void connectionAttemptsBackOffAndAreLogged() {
        open();
        venue.isDown = true;
        venue.disconnect();
        venue.run(70);
        assertThat(venue.attempts).hasSize(10);
        assertThat(venue.log.getFirst())
                .isEqualTo("no connection to the venue: closed by the venue; retrying in 0.25 s");
    }

    @Test
    void quotesJoinTheProtectionGroupAndHedgesDoNot() {
        mmpGroup = "guarded";
        Port port = open();
        port.quote(CALL_ID, Side.BUY, 15, 5);
        port.take(new Decision.Take(FUTURE_ID, Side.BUY, 251, 1));
        venue.run(0.05);
        assertThat(venue.received("D")).extracting(order -> order.text(9019)).containsExactly("guarded", "");
    }
}
