package org.calx.broker;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.client.Series;
import org.calx.broker.core.Input;
import org.calx.broker.core.Reports;
import org.calx.broker.internal.Change;
import org.calx.broker.internal.VenueNews;
import org.calx.broker.setup.Setup;
import org.calx.broker.sim.Rig;
import org.calx.broker.sim.Samples;
import org.calx.broker.venue.VenuePort;
import org.calx.model.Side;
import org.junit.jupiter.api.BeforeEach;

/** A broker that follows a venue, whose news the test supplies. Amounts are worked by hand: a cent of price is 7.30 a lot. */
abstract class FollowedVenue {
    static final long CENT = Desk.CENT;
    static final long DAY = LocalDate.of(2027, 1, 28).toEpochDay();
    static final String JAN = "JAN";
    static final String FEB = "FEB";
    static final String PUT = "FEB-PUT";

    final Rig rig = new Rig(
            new Setup(
                    "USD",
                    Map.of("USD", Setup.ONE_NANOS),
                    List.of(),
                    List.of(new Setup.Venue(
                            "a", "USD", 1_000_000, false, List.of(VenuePort.Feature.values()), List.of())),
                    List.of(),
                    Samples.policy(true)),
            List.of("a"));
    long lastId;

    @BeforeEach
    void open() {
        for (String name : List.of("ann", "bob")) {
            rig.apply(new Input.Extended(new Change.EditClient(name, null, Map.of())));
            rig.apply(new Input.Pay(name, "USD", 400_000 * CENT, "wire"));
        }
        news(new VenueNews.Listed(List.of(
                series(JAN, Series.Kind.FUTURE), series(FEB, Series.Kind.FUTURE), series(PUT, Series.Kind.PUT))));
        // The scan range and calendar charge of the rulebook's worked example. The put is worth 73.00, and gains at
        // most 240.00.
        VenueNews.Risk future = risk(0, 0, -100, -100, 100, 100, -200, -200, 200, 200, -300, -300, 300, 300, -300, 300);
        news(new VenueNews.Risks(Map.of(
                JAN,
                future,
                FEB,
                future,
                PUT,
                risk(0, 0, 40, 40, -60, -60, 60, 60, -150, -150, 70, 70, -240, -240, 24, -280))));
        Map.of(JAN, 250L, FEB, 250L, PUT, 10L).forEach((symbol, cents) -> {
            rig.venue("a").book(symbol);
            rig.venue("a").mark(symbol, cents * CENT);
        });
        rig.run(600);
        news(new VenueNews.Days(DAY, List.of()));
    }

    private static Series series(String name, Series.Kind kind) {
        boolean isOption = kind != Series.Kind.FUTURE;
        return new Series(
                name,
                "H100",
                kind,
                "USD",
                730,
                CENT,
                0,
                0,
                isOption ? 250 * CENT : 0,
                isOption ? FEB : "",
                isOption,
                DAY + 1);
    }

    static VenueNews.Risk risk(long... dollars) {
        return new VenueNews.Risk(
                LongStream.of(dollars).mapToObj(loss -> loss * Desk.DOLLAR).toList(), 40 * Desk.DOLLAR, 0);
    }

    void news(VenueNews news) {
        rig.apply(new Input.Extended(new Change.News("a", news)));
    }

    void row(String type, String symbol, long positionLots, long cents) {
        news(new VenueNews.Ledger(
                List.of(new VenueNews.Row(++lastId, 0, type, symbol, positionLots, cents * CENT, 0, 0))));
    }

    void trade(String client, String symbol, long lots, long cents) {
        Side side = lots > 0 ? Side.BUY : Side.SELL;
        rig.apply(new Input.Submit(
                client, new OrderRequest("o" + ++lastId, symbol, side, Math.abs(lots), cents * CENT, "", Map.of())));
        rig.run(20);
        rig.venue("a").book(symbol).take(side.opposite(), cents * CENT, Math.abs(lots));
        rig.run(200);
    }

    static VenueNews.Settlement price(String symbol, long day, long cents, boolean isFinal) {
        return new VenueNews.Settlement(symbol, day, cents * CENT, isFinal);
    }

    Reports.AccountView account(String name) {
        return rig.reports().account(name);
    }

    Map<String, Long> lots(String name) {
        return account(name).positions().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, held -> held.getValue().lots()));
    }

    void mark(String symbol, long cents) {
        rig.venue("a").mark(symbol, cents * CENT);
        rig.run(600);
    }
}
