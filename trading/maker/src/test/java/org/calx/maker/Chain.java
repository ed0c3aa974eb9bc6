package org.calx.maker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.calx.maker.Picture.Holding;
import org.calx.maker.Picture.Month;
import org.calx.maker.Picture.Option;
import org.calx.maker.Picture.Quote;
import org.calx.pricing.OptionType;
import org.calx.pricing.vanilla.Black76;

/** A month at 2.50 with a quarter of a year to go and calls and puts at three strikes, marked at a volatility of 60 %. */
final class Chain {
    static final int MONTH = 1;
    static final int CALL_AT_THE_MONEY = 4;
    static final int DAY = 20_000;
    private static final double YEARS = 0.25;

    long[] strikesMicros = {2_250_000, 2_500_000, 2_750_000};
    long futureBidTicks = 249;
    long futureAskTicks = 251;
    boolean isOpen = true;
    long futureLots;
    long futurePaidTicks;
    long callLots;
    long othersAskTicks = Month.NO_PRICE;
    double markFactor = 1;
    long callPaidTicks;
    long equityMicros;
    long feesMicros;
    long ageNs;
    long timeNs;
    double years = YEARS;
    Vitals vitals = Vitals.NONE;
    int businessDay = DAY;
    Picture.Owed callOwed = Picture.Owed.NOTHING;
    Quote callBid = new Quote(0, 0, 0, false);
    Quote callAsk = new Quote(0, 0, 0, false);

    static double value(OptionType type, double strike) {
        return Black76.price(type, 2.5, strike, YEARS, 0.6, 0);
    }

    Picture picture() {
        List<Option> options = new ArrayList<>();
        int id = MONTH + 1;
        for (long strikeMicros : strikesMicros) {
            for (boolean isCall : new boolean[] {true, false}) {
                boolean isHeld = id == CALL_AT_THE_MONEY;
                OptionType type = isCall ? OptionType.CALL : OptionType.PUT;
                Quote none = new Quote(0, 0, 0, false);
                options.add(new Option(
                        id++,
                        isCall,
                        strikeMicros,
                        Math.round(1e6 * markFactor * value(type, strikeMicros / 1e6)),
                        Month.NO_PRICE,
                        othersAskTicks,
                        isHeld ? new Holding(callLots, callPaidTicks) : new Holding(0, 0),
                        isHeld ? callBid : none,
                        isHeld ? callAsk : none,
                        isHeld ? callOwed : Picture.Owed.NOTHING,
                        Picture.Exercise.NONE));
            }
        }
        Month month = new Month(
                MONTH,
                1,
                years,
                isOpen,
                10_000,
                730,
                2_500_000,
                futureBidTicks,
                futureAskTicks,
                new Holding(futureLots, futurePaidTicks),
                false,
                new Expiry("H100", DAY + 91),
                options);
        return new Picture(timeNs, ageNs, businessDay, equityMicros, feesMicros, 0, List.of(month), vitals);
    }

    /** The usual settings, but for parameters such as {@code lots=5}. */
    static MakerSettings settings(String... parameters) {
        Map<String, String> texts = new HashMap<>(Map.of("products", "H100"));
        for (String parameter : parameters) {
            String[] parts = parameter.split("=", 2);
            texts.put(parts[0], parts[1]);
        }
        return Parameters.read(texts);
    }

    /** The new quotes of an option among decisions, such as {@code BUY 10 at 29}. */
    static List<String> quotes(List<Decision> decisions, int optionId) {
        String start = "place " + optionId + " ";
        return decisions.stream()
                .map(Decision::text)
                .filter(text -> text.startsWith(start))
                .map(text -> text.substring(start.length()))
                .toList();
    }
}
