package org.calx.acceptance.maker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.calx.acceptance.maker.FixMarketData.Listing;
import org.calx.maker.fix.FixDoor.Version;
import org.calx.model.Side;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;

/** A {@link FixExchange} to try a market maker with: {@code PORT VERSION SECONDS}. Somebody trades at the best price, now in one option, now in another, and asks for prices every two seconds. */
final class FixExchangeProgram {
    private static final long HIT_EVERY_MS = 500;
    private static final Duration REQUEST_LIFE = Duration.ofSeconds(1);
    private static final double FORWARD = 2.5;
    private static final double VOLATILITY = 0.6;
    private static final double YEARS = 40 / 365.0;

    private FixExchangeProgram() {}

    private static List<Listing> chain() {
        List<Listing> chain = new ArrayList<>(List.of(FixMarketData.THREE.getFirst()));
        for (String strike : List.of("2.30", "2.40", "2.50", "2.60", "2.70")) {
            for (OptionType type : OptionType.values()) {
                double value = Black76.price(type, FORWARD, Double.parseDouble(strike), YEARS, VOLATILITY, 0);
                String cfi = type == OptionType.CALL ? "OCEFCX" : "OPEFCX";
                chain.add(new Listing(
                        "H100-" + strike + "-" + type.name().charAt(0), "OPT", cfi, strike, "%.4f".formatted(value)));
            }
        }
        return chain;
    }

    /** Trades until the time is over. */
    public static void main(String[] arguments) throws InterruptedException {
        Version version = "4.4".equals(arguments[1]) ? Version.FIX44 : Version.FIX50SP2;
        List<Listing> chain = chain();
        Random random = new Random(23);
        try (FixExchange exchange = new FixExchange(version, Integer.parseInt(arguments[0]), chain);
                ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor()) {
            System.out.println("this is " + exchange.name());
            clock.scheduleAtFixedRate(() -> move(exchange, random), 0, 1, TimeUnit.SECONDS);
            clock.scheduleAtFixedRate(
                    () -> exchange.hit(
                            1 + random.nextInt(chain.size() - 1), random.nextBoolean() ? Side.BUY : Side.SELL, 4),
                    HIT_EVERY_MS,
                    HIT_EVERY_MS,
                    TimeUnit.MILLISECONDS);
            clock.scheduleAtFixedRate(
                    () -> ask(exchange, 1 + random.nextInt(chain.size() - 1)), 2, 2, TimeUnit.SECONDS);
            clock.awaitTermination(Long.parseLong(arguments[2]), TimeUnit.SECONDS);
            clock.shutdownNow();
        }
    }

    private static void ask(FixExchange exchange, int number) {
        long askedNs = System.nanoTime();
        exchange.ask(number, REQUEST_LIFE)
                .handle((quote, _) -> quote == null
                        ? "not answered"
                        : "answered in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNs) + " ms: "
                                + quote.getOptionalString(132).orElseThrow() + " to "
                                + quote.getOptionalString(133).orElseThrow())
                .thenAccept(told -> System.out.println("request in option " + number + " " + told));
    }

    private static void move(FixExchange exchange, Random random) {
        exchange.clear(0);
        long middle = 250 + random.nextInt(3) - 1;
        exchange.trade(0, Side.BUY, middle - 1, 50);
        exchange.trade(0, Side.SELL, middle + 1, 50);
        System.out.println(
                exchange.taken() + " orders taken, " + exchange.resting().size() + " rest, held " + exchange.held());
    }
}
