package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.app.config.MakerFile;
import org.calx.fix.FixAcceptor;
import org.calx.fix.FixSettings;
import org.calx.maker.CalxVenue;
import org.calx.maker.Decision;
import org.calx.maker.MakerSettings;
import org.calx.maker.Picture;
import org.calx.maker.QuoteProtection;
import org.calx.maker.Strategy;
import org.calx.maker.Venue;
import org.calx.margin.ScenarioArray;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.InstrumentSpec;
import org.calx.model.OperatorCommand;
import org.calx.model.OptionTerms;
import org.calx.model.OptionType;
import org.calx.model.ProductParameters;
import org.calx.model.Side;
import org.calx.risk.publish.MarkedOptions;
import org.calx.testkit.gateway.GatewayVenue;
import org.calx.view.Detail;
import org.calx.view.InstrumentView;
import org.calx.view.OptionFigures.Averaging;
import org.calx.view.VenueMirror;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On every connection, the maker reads the venue's own volatility from the price of an option whose month is partly fixed, and counts its base tick. */
@Tag("system")
class AverageTermsTest {
    private static final int FUTURE = 9;
    private static final int CALL = 10;
    private static final int UNITS = 730;
    private static final long PREMIUM_TICKS = 2;
    private static final long BASE_TICKS = 10;
    private static final long TICK_MICROS = 10_000;

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"direct", "deribit", "4.4", "5.0SP2", "vnpy"})
    void theMakerHasTheVenuesVolatilityBeforeAndAfterAFixing(String connection)
            throws IOException, InterruptedException {
        FixAcceptor acceptor = FixAcceptor.open(FixSettings.local(0, folder.resolve("acceptor")));
        try (GatewayVenue venue = new GatewayVenue(config -> config, acceptor)) {
            listNovember(venue);
            PortCounter.until(() -> 0, acceptor::isOpen);
            try (Venue port = connect(connection, venue, acceptor)) {
                PortCounter.until(() -> port.poll(System.nanoTime()), () -> port.begin(System.nanoTime()));
                double before = checkVolatility(venue, port);
                venue.done(venue.operator.publishFixing(
                        new Fixing(1, GatewayVenue.FIRST_DAY, 2_510_000, 5, FixingStatus.FINAL)));

                assertThat(checkVolatility(venue, port)).isNotEqualTo(before);
            }
        }
    }

    /** FIX 4.4 has no marks, so both instruments trade at theirs. */
    private static void listNovember(GatewayVenue venue) {
        int last = (int) LocalDate.of(2026, 11, 30).toEpochDay();
        int first = (int) LocalDate.of(2026, 11, 1).toEpochDay();
        OptionTerms terms = new OptionTerms(FUTURE, OptionType.CALL, 2_500_000);
        venue.startClockAtFirstDay();
        venue.listOptions();
        long spreadTicks = BASE_TICKS * ProductParameters.SETTLEMENT_SPREAD_BASE_TICKS;
        venue.done(venue.operator.order(new OperatorCommand.SetProductParameters(
                new ProductParameters(1, 0, 0, 0, 50, 10, 500, 1_000, 0, spreadTicks, 10, TimeUnit.HOURS.toNanos(1)))));
        for (InstrumentSpec spec : List.of(
                new InstrumentSpec(FUTURE, "H100-30NOV26", 1, first, last, last, UNITS, 2_500_000),
                new InstrumentSpec(
                        CALL, "H100-30NOV26-2d5-C", 1, first, last, last, UNITS, PREMIUM_TICKS * TICK_MICROS, terms))) {
            int id = spec.instrumentId();
            long ticks = spec.referencePriceMicros() / TICK_MICROS;
            venue.done(venue.operator.listInstrument(spec));
            venue.mark(id, spec.referencePriceMicros());
            venue.done(venue.operator.setRiskArray(id, 1, ScenarioArray.ofFuture(300_000L * UNITS)));
            venue.done(venue.operator.submitOrder(
                    OrderRequest.limit(GatewayVenue.MAKER_ACCOUNT, id, Side.SELL, ticks, 1)));
            venue.done(venue.operator.submitOrder(
                    OrderRequest.limit(GatewayVenue.TRADER_ACCOUNT, id, Side.BUY, ticks, 1)));
        }
        venue.awaitGateway();
    }

    private Venue connect(String connection, GatewayVenue venue, FixAcceptor acceptor)
            throws IOException, InterruptedException {
        if ("direct".equals(connection)) {
            ExchangeClient client = venue.participant(log -> log, feed -> feed);
            VenueMirror mirror = new VenueMirror(Detail.ORDERS);
            client.addReader(mirror);
            return new CalxVenue(
                    client, mirror, GatewayVenue.TRADER_ACCOUNT, PortCounter.PRODUCTS, QuoteProtection.usual(10));
        }
        String keys =
                switch (connection) {
                    case "deribit" ->
                        "type = deribit, url = \"ws://127.0.0.1:%d/ws/api/v2\", key = %s, secret = %s"
                                .formatted(venue.gateway.port(), GatewayVenue.KEY, GatewayVenue.SECRET);
                    case "vnpy" -> {
                        SidecarFiles.python(folder);
                        yield SidecarFiles.keys(folder, venue.gateway.port());
                    }
                    default ->
                        """
                            type = fix, version = "%s", address = "%s", tls = false, ticks.H100 = 0.01
                            sender = MAKER, target = CALX, user = %s, password = %s, account = %d
                            """.formatted(
                                        connection,
                                        acceptor.address(),
                                        GatewayVenue.KEY,
                                        GatewayVenue.SECRET,
                                        GatewayVenue.TRADER_ACCOUNT);
                };
        Path file = Files.writeString(
                folder.resolve("maker.conf"),
                "ops = \"127.0.0.1:1\", recordings = r, products = [H100], venue { " + keys + " }");
        return MakerFile.read(file).elsewhere().orElseThrow().open(PortCounter.PRODUCTS);
    }

    /** Waits until the venue's variance time has arrived, and returns the volatility. */
    private static double checkVolatility(GatewayVenue venue, Venue port) {
        VenueMirror mirror = new VenueMirror(Detail.ORDERS);
        venue.tell(mirror);
        InstrumentView call = mirror.listings().instrument(CALL);
        MarkedOptions model = new MarkedOptions();
        Averaging terms = model.averaging(call).orElseThrow();
        assertThat(terms.fixedMicros()).isPositive();
        PortCounter.until(() -> port.poll(System.nanoTime()), () -> port.isReady() && hasTerms(port.take(0), terms));
        Strategy strategy = new Strategy(MakerSettings.usual(PortCounter.PRODUCTS));
        // A future without a book counts as 20 base ticks wide, and the hedge costs half of that for each lot of delta.
        assertThat(strategy.decide(port.take(0)))
                .filteredOn(decision -> decision instanceof Decision.Place place && place.side() == Side.SELL)
                .extracting(place -> ((Decision.Place) place).priceTicks())
                .isNotEmpty()
                .allMatch(ticks -> ticks > PREMIUM_TICKS + 2 * BASE_TICKS);
        double volatility = model.of(call).markVolatility();
        assertThat(strategy.desk().months().getFirst().options().getFirst().marked())
                .isCloseTo(volatility, within(1e-5));
        return volatility;
    }

    private static boolean hasTerms(Picture picture, Averaging terms) {
        return picture.months().stream()
                .anyMatch(month -> Math.abs(month.years() - terms.varianceYears()) < 1e-9
                        && month.options().getFirst().markMicros() > 0);
    }
}
