package org.calx.acceptance.maker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.calx.acceptance.maker.PortCounter.Speech;
import org.calx.maker.Decision;
import org.calx.maker.ListedInstrument;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.QuoteProtection;
import org.calx.maker.port.Playback;
import org.calx.maker.port.Port;
import org.calx.maker.port.QuoteRequest;
import org.calx.maker.port.WireRecorder;
import org.calx.model.Side;
import org.calx.testkit.gateway.GatewayVenue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sessions of the wire: recorded here and played at once, and those among the resources, whose first lines say where they are from. */
class WireSessionTest {
    private static final Pattern TARGET = Pattern.compile("\\|56=(\\w+)");
    /** Nothing is connected to when a session is played. */
    private static final int NO_PORT = 0;

    @TempDir
    Path folder;

    private Port port;

    /** What a port knows at the end. */
    private static final class Knowledge implements Playback.Viewer {
        private final Map<String, Long> held = new HashMap<>();
        private final List<String> resting = new ArrayList<>();
        private final List<QuoteRequest> requests = new ArrayList<>();
        private Picture picture;

        @Override
        public void onEnd(Port port) {
            picture = port.take(0);
            requests.addAll(port.requests());
            for (Month month : picture.months()) {
                add(port, month.instrumentId());
                month.options().forEach(option -> add(port, option.instrumentId()));
            }
            held.values().removeIf(lots -> lots == 0);
        }

        private void add(Port port, int id) {
            ListedInstrument listed = port.instrument(id);
            held.put(listed.symbol(), listed.holding().lots());
            for (Side side : Side.values()) {
                Picture.Quote quote = port.quoted(id, side);
                BigDecimal price = BigDecimal.valueOf(quote.priceTicks() * listed.tickMicros(), 6);
                if (quote.lots() > 0) {
                    resting.add(VenueWords.order(listed.symbol(), side == Side.BUY, quote.lots(), price));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSessionWithALostConnectionIsRecordedWithoutSecretsAndPlaysAgain(Speech speech) throws IOException {
        List<String> told = new ArrayList<>();
        Path wire = folder.resolve("wire");
        try (PortCounter counter = new PortCounter(speech, folder.resolve("fix"));
                Port recorded = WireRecorder.open(
                        counter.door, PortCounter.PRODUCTS, new WireRecorder.Shelf(wire, 1 << 20), told::add)) {
            port = recorded;
            port.protection().limit(QuoteProtection.usual(10));
            port.keepFlow();
            trade(counter);
        }
        List<String> session;
        try (Stream<Path> files = Files.list(wire)) {
            session = Files.readAllLines(files.findFirst().orElseThrow());
        }
        // To have new ones among the resources.
        if (System.getProperty("calx.sessions") != null) {
            Files.write(Path.of(System.getProperty("calx.sessions"), speech.session), session);
        }

        assertThat(told).isEmpty();
        assertThat(String.join("\n", session))
                .doesNotContain(GatewayVenue.SECRET, FixExchange.PASSWORD)
                .doesNotContainPattern("_token\":\"[^*]")
                .containsAnyOf("\"access_token\":\"***\"", "|554=***|");
        assertPlays(speech, session);
    }

    /** Quotes, a change, a fill, a request, an order whose answer is lost with the connection, a hedge, and a bid that stays. */
    private void trade(PortCounter counter) {
        until(() -> port.begin(System.nanoTime()));
        until(() -> port.isReady() && !port.take(0).months().isEmpty());
        Month month = port.take(0).months().getFirst();
        int call = month.options().getFirst().instrumentId();
        quote(call, Side.BUY, 15, 5);
        quote(call, Side.SELL, 25, 4);
        quote(call, Side.BUY, 16, 7);
        counter.trade(call, Side.SELL, 16, 3);
        counter.ask(call, Duration.ofMinutes(1));
        List<QuoteRequest> requests = new ArrayList<>();
        until(() -> requests.addAll(port.requests()));
        port.answer(requests.getFirst());
        quote(call, Side.SELL, 0, 0);

        counter.wire.hold();
        port.quote(call, Side.SELL, 26, 2);
        counter.wire.cut();
        until(() -> !port.isReady());
        until(port::isReady);
        port.take(new Decision.Take(month.instrumentId(), Side.BUY, 251, 13));
        until(() -> port.instrument(month.instrumentId()).holding().lots() == 10
                && !port.isBusy(month.instrumentId(), Side.BUY));
        quote(month.options().getLast().instrumentId(), Side.BUY, 17, 6);
    }

    private void quote(int id, Side side, long ticks, long lots) {
        port.quote(id, side, ticks, lots);
        until(() -> !port.isBusy(id, side));
    }

    private void until(BooleanSupplier condition) {
        PortCounter.until(() -> port.poll(System.nanoTime()), condition);
    }

    @ParameterizedTest
    @EnumSource
    void thePortKnowsWhatTheVenueHasSaidInAKeptSession(Speech speech) throws IOException {
        assertPlays(speech, kept(speech.session));
    }

    private void assertPlays(Speech speech, List<String> session) {
        Knowledge known = new Knowledge();
        Playback.Result result = play(speech, session, known);
        VenueWords said = new VenueWords(session);

        assertThat(result.difference()).isEmpty();
        assertThat(result.heard())
                .isEqualTo(
                        session.stream().filter(line -> line.contains("Z < ")).count());
        assertThat(known.held).hasSize(2).isEqualTo(said.held());
        assertThat(known.resting).isNotEmpty().containsExactlyInAnyOrderElementsOf(said.resting());
        assertThat(known.requests).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void theFirstDifferenceIsToldWithItsLine(Speech speech) throws IOException {
        List<String> session = kept(speech.session);
        int call = session.indexOf(session.stream()
                .filter(line -> line.endsWith(" BUY 16 7"))
                .findFirst()
                .orElseThrow());
        String time = session.get(call).split(" ")[0];

        assertThat(with(speech, session, call, session.get(call).replace("16 7", "18 7")))
                .startsWith("line " + (call + 2) + ": the port sends ")
                .contains("0.18");
        assertThat(with(speech, session, call, "# no call"))
                .isEqualTo("line " + (call + 2) + ": the port does not send it");
        assertThat(with(speech, session, call, time + " ! quote 99 BUY 16 7"))
                .isEqualTo("line " + (call + 1) + ": names an instrument that the port does not know");
        assertThat(with(speech, session, call, "yesterday < 8=FIX"))
                .isEqualTo("line " + (call + 1) + ": does not begin with a time");
        assertThat(play(speech, session.subList(call, session.size()), new Knowledge())
                        .difference())
                .contains("not begin here");
    }

    private String with(Speech speech, List<String> session, int index, String line) {
        List<String> changed = new ArrayList<>(session);
        changed.set(index, line);
        return play(speech, changed, new Knowledge()).difference();
    }

    /**
     * Options of 10 SOL with a tick that grows to 0.2 make lots of 10 SOL and ticks of 0.2, for the future too. The messages to the venue are in the
     * file; what follows from the venue's is worked out here.
     */
    @Test
    void deribitsOwnAmountsTicksAndPositionsAreUnderstood() throws IOException {
        Knowledge known = new Knowledge();
        Playback.Result result = Playback.play(
                Speech.JSON_RPC.door(NO_PORT, "", folder),
                List.of("SOL"),
                kept("deribit-shapes.wire").iterator(),
                known);

        assertThat(result.difference()).isEmpty();
        Month month = known.picture.months().getFirst();
        Option call = month.options().getFirst();
        // 150.03 to 150.11 are, at worst, 150.0 to 150.2.
        assertThat(List.of(month.tickMicros(), (long) month.unitsPerLot(), month.bidTicks(), month.askTicks()))
                .containsExactly(200_000L, 10L, 750L, 751L);
        // The future is 30 SOL that are worth 4,502.10; of the call 20 were sold, and 30 bought at 12.
        assertThat(known.held).isEqualTo(Map.of("SOL_USDC-25DEC26", 3L, "SOL_USDC-25DEC26-150-C", 1L));
        assertThat(call.holding().paidTicks()).isEqualTo(3 * 60);
        assertThat(known.resting).containsExactly("SOL_USDC-25DEC26-150-C bid 4 at 11.8");
        assertThat(known.requests).containsExactly(new QuoteRequest("", call.instrumentId(), 0));
    }

    private Playback.Result play(Speech speech, List<String> session, Knowledge known) {
        String target = TARGET.matcher(String.join("", session))
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse("");
        Path real = folder.resolve("real");
        Playback.Result result =
                Playback.play(speech.door(NO_PORT, target, real), PortCounter.PRODUCTS, session.iterator(), known);
        assertThat(real).doesNotExist();
        return result;
    }

    private static List<String> kept(String name) throws IOException {
        try (InputStream in = WireSessionTest.class.getResourceAsStream("/sessions/" + name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }
}
