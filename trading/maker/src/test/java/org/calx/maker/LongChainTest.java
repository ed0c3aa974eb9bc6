package org.calx.maker;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.calx.api.client.QuoteBatch;
import org.calx.api.wire.CommandEncoder;
import org.calx.maker.Decision.Place;
import org.calx.model.Quote;
import org.calx.model.Side;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ticks in a chain of more options than a block of rows or a command has: calls and puts at 150 strikes from 1.75 to 3.24. */
class LongChainTest {
    private static final int MOST_ROUNDS = 5_000;

    private final Chain chain = new Chain();

    LongChainTest() {
        chain.strikesMicros =
                LongStream.range(175, 325).map(cents -> 10_000 * cents).toArray();
    }

    private QuoteChanges moved(int ticks, int mostCommands) {
        Strategy strategy = new Strategy(Chain.settings("most-commands=1000"));
        strategy.decide(chain.picture());
        strategy.change(Chain.settings("most-commands=" + mostCommands));
        strategy.tick(Chain.MONTH, chain.futureBidTicks + ticks, chain.futureAskTicks + ticks);
        return strategy.quotes();
    }

    /** The commands' quotes, whose bytes must be those that the schema's own encoder makes of them. */
    private static List<Quote> sent(QuoteChanges changes) {
        List<Quote> quotes = new ArrayList<>();
        QuoteBatch batch = new QuoteBatch(7, true);
        CommandEncoder encoder = new CommandEncoder(1, 1);
        for (int next = 0; next < changes.size(); ) {
            batch.begin(3);
            next = changes.fill(next, batch);
            assertThat(batch.isFull() || next == changes.size()).isTrue();
            byte[] bytes = Arrays.copyOf(encoder.buffer().byteArray(), encoder.massQuote(9, batch.toMassQuote()));
            CommandEncoder other = new CommandEncoder(1, 1);
            int length = other.massQuote(9, batch);
            assertThat(Arrays.copyOf(other.buffer().byteArray(), length)).isEqualTo(bytes);
            quotes.addAll(batch.toMassQuote().quotes());
        }
        return quotes;
    }

    private static List<Place> places(List<Quote> quotes) {
        List<Place> places = new ArrayList<>();
        for (Quote quote : quotes) {
            places.add(new Place(quote.instrumentId(), Side.BUY, quote.bidTicks(), quote.bidLots()));
            places.add(new Place(quote.instrumentId(), Side.SELL, quote.askTicks(), quote.askLots()));
        }
        places.removeIf(place -> place.lots() == Quote.UNCHANGED);
        return places;
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 251})
    void whatIsSentIsWhatIsRecorded(int mostCommands) {
        QuoteChanges changes = moved(2, mostCommands);
        List<Quote> quotes = sent(changes);

        assertThat(quotes).hasSizeBetween(101, 299).hasSize(changes.size());
        assertThat(changes.decisions())
                .containsExactlyInAnyOrderElementsOf(places(quotes))
                .hasSize(changes.orders())
                .hasSizeLessThanOrEqualTo(mostCommands);
    }

    /** The smile is flat, so the quotes stand 1.5 ticks and a tick for each delta from Black-76 at 60 %, and up to one more by rounding. */
    @Test
    void afterAMoveQuotesAreAroundBlack76AndTheGreatestDeltaGoesFirst() {
        List<Quote> quotes = sent(moved(-10, 1000));

        assertThat(quotes.getFirst().instrumentId()).as("the call at 1.75").isEqualTo(Chain.MONTH + 1);
        assertThat(places(quotes)).hasSizeGreaterThan(500).allSatisfy(place -> {
            int i = place.instrumentId() - Chain.MONTH - 1;
            OptionType type = i % 2 == 0 ? OptionType.CALL : OptionType.PUT;
            var value = Black76.value(type, 240, chain.strikesMicros[i / 2] / 1e4, 0.25, 0.6, 0);
            double distance =
                    (value.price() - place.priceTicks()) * place.side().sign();
            assertThat(distance - Math.abs(value.delta())).isBetween(1.48, 2.52);
        });
    }

    /** A round is done again until the compiler has taken every vector into registers, however late it comes to that. */
    @Test
    void aTickAllocatesNothing() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Strategy strategy = new Strategy(Chain.settings("most-commands=500"));
        strategy.decide(chain.picture());
        QuoteBatch batch = new QuoteBatch(7, true);
        long bytes = Long.MAX_VALUE;
        for (int round = 0; round < MOST_ROUNDS && bytes > 0; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int tick = 0; tick < 200; tick++) {
                strategy.tick(Chain.MONTH, chain.futureBidTicks + tick % 10, chain.futureAskTicks + tick % 10);
                batch.begin(3);
                strategy.quotes().fill(0, batch);
            }
            bytes = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(bytes).as("bytes in 200 ticks").isZero();
    }

    /** A move of one tick leaves many equally far off, one of 900 takes many further than is sorted by counting. */
    @ParameterizedTest
    @ValueSource(ints = {1, 3, 40, 900})
    void withLittleRoomTheFurthestOffGo(int ticks) {
        List<Decision> all = moved(ticks, 1000).decisions();
        List<Decision> few = moved(ticks, 40).decisions();

        assertThat(all).hasSizeGreaterThan(40);
        assertThat(few).hasSizeBetween(39, 40).startsWith(all.subList(0, 39).toArray(Decision[]::new));
        assertThat(all).containsSubsequence(few);
    }

    @Test
    void whatHadNoRoomGoesWithTheNextTick() {
        List<Place> all = places(sent(moved(10, 1000)));
        Strategy strategy = new Strategy(Chain.settings("most-commands=1000"));
        strategy.decide(chain.picture());
        strategy.change(Chain.settings("most-commands=250"));
        List<Place> inParts = new ArrayList<>();
        for (int tick = 0; tick < 3; tick++) {
            strategy.tick(Chain.MONTH, chain.futureBidTicks + 10, chain.futureAskTicks + 10);
            inParts.addAll(places(sent(strategy.quotes())));
        }
        assertThat(inParts).hasSizeGreaterThan(500).containsExactlyInAnyOrderElementsOf(all);
    }
}
