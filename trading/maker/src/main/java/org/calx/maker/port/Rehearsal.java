package org.calx.maker.port;

import java.util.ArrayList;
import java.util.List;
import org.calx.maker.Expiry;
import org.calx.maker.MakerSettings;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.maker.Rule;
import org.calx.maker.Strategy;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;

/** What one who stands by does once, for nobody: most of the time to a first quote goes into loading code that has not run yet. */
public final class Rehearsal {
    private static final double YEARS = 0.1;
    private static final double VOLATILITY = 0.5;
    private static final long TICK_MICROS = 10_000;
    private static final long FORWARD_TICKS = 1_000;
    private static final Holding NOTHING = new Holding(0, 0);

    private Rehearsal() {}

    /** Decides about a made-up chain. Nothing is sent or kept. */
    public static void run(PortDoor door, MakerSettings settings, List<Rule> rules) {
        door.rehearse(settings.products());
        List<Option> options = new ArrayList<>();
        for (long strikeTicks = 800; strikeTicks <= 1_200; strikeTicks += 100) {
            for (OptionType type : OptionType.values()) {
                options.add(option(options.size() + 2, type, strikeTicks));
            }
        }
        Month month = new Month(
                1,
                1,
                YEARS,
                true,
                TICK_MICROS,
                1,
                FORWARD_TICKS * TICK_MICROS,
                FORWARD_TICKS - 1,
                FORWARD_TICKS + 1,
                NOTHING,
                false,
                new Expiry(settings.products().getFirst(), (int) (365 * YEARS)),
                options);
        new Strategy(settings, rules).decide(new Picture(0, 0, 0, 0, 0, 0, List.of(month)));
    }

    private static Option option(int id, OptionType type, long strikeTicks) {
        Quote none = new Quote(0, 0, 0, false);
        double valueTicks = Black76.price(type, FORWARD_TICKS, strikeTicks, YEARS, VOLATILITY, 0);
        return new Option(
                id,
                type == OptionType.CALL,
                strikeTicks * TICK_MICROS,
                Math.round(valueTicks * TICK_MICROS),
                Month.NO_PRICE,
                Month.NO_PRICE,
                NOTHING,
                none,
                none);
    }
}
