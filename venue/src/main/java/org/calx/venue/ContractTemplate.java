package org.calx.venue;

import java.util.List;
import java.util.Optional;

/** The terms of the GPU futures that {@code calx init} writes. Nothing else knows of them. */
public enum ContractTemplate {
    /** Six months. */
    SHORT("count = 6, units = 730", "0.01", 7_500),
    /** The front month and 36 more, with their quarters and years. */
    LONG("count = 37, units = 730, quarters = 12, years = 3", "0.01", 7_500),
    /** GPU1 and GPU2, by NYMEX submission 26-370. Outside the spot month they have no limit, so this is the exchange's largest. */
    CME("count = 36, units = 730", "0.01", 25_000),
    /** HPR and BKL, by ICE's notice of 29 September 2026. */
    ICE("count = 24, units = hours", "0.001", 7_500);

    private static final int BLOCK_MIN_LOTS = 5;
    private static final int SPOT_MONTH_DAYS = 31;
    private static final int LONG_SPOT_MONTH_LOTS = 2_500;
    private static final int CME_H100_SPOT_MONTH_LOTS = 7_500;
    private static final int CME_B200_SPOT_MONTH_LOTS = 5_500;

    /** CME's limit holds on the last three business dates, which span five days over a weekend. */
    private static final int CME_SPOT_MONTH_DAYS = 5;

    /** The fees are those of non-members, and tier 1 has those of members. */
    private static final String CME_LINES = """
            limits.no-bust-range = 0.20
            # Unlike at CME, blocks pay the taker fee, members pay the full settlement fee, and spreads have no half tick.
            blocks.time = 15m
            fees { maker = 5.50, taker = 5.50, settlement = 1.35, tiers.1 { maker = 3.65, taker = 3.65 } }
        """;

    private static final int SPREAD_MONTHS = 3;

    /** A month is a leg of at most eight spreads, and a venue has at most twenty credits. */
    private static final int MAX_LINKED_MODELS = 4;

    private static final String CREDIT_RATE = "0.50";

    final String months;
    final String tick;
    final int positionLots;

    ContractTemplate(String months, String tick, int positionLots) {
        this.months = months;
        this.tick = tick;
        this.positionLots = positionLots;
    }

    /** Whether it copies another exchange's terms, and so fixes the models and the currency. */
    public boolean isPublished() {
        return this == CME || this == ICE;
    }

    Optional<List<String>> models() {
        return isPublished() ? Optional.of(List.of("H100", "B200")) : Optional.empty();
    }

    /** The key {@code spreads} of a model's months, after a comma; empty for none. */
    String spreads(String model, List<String> models) {
        if (this != LONG && this != CME) {
            return "";
        }
        int place = models.indexOf(model);
        String against = place > 0 && place < MAX_LINKED_MODELS ? ", against = [" + models.getFirst() + "]" : "";
        return ", spreads { months = " + SPREAD_MONTHS + against + " }";
    }

    /** Further keys of the supervision service, after a comma. CME's accountability levels are two and three spot-month limits. */
    String supervisionKeys() {
        return this == CME ? ", thresholds { accountable-month = 2, accountable-all-months = 3 }" : "";
    }

    /** Further lines of a model's product. */
    String productLines(String model, List<String> models, boolean scansMargin) {
        if (this != LONG && this != CME) {
            return "";
        }
        int spotMonthLots = this == LONG
                ? LONG_SPOT_MONTH_LOTS
                : "B200".equals(model) ? CME_B200_SPOT_MONTH_LOTS : CME_H100_SPOT_MONTH_LOTS;
        String lines = "    limits.spot-month { lots = " + spotMonthLots + ", days = "
                + (this == CME ? CME_SPOT_MONTH_DAYS : SPOT_MONTH_DAYS) + " }\n"
                + "    blocks.min-lots = " + BLOCK_MIN_LOTS + "\n"
                + (this == CME ? CME_LINES : "");
        int place = models.indexOf(model);
        if (this == LONG && scansMargin && place > 0 && place < MAX_LINKED_MODELS) {
            List<String> credits = models.subList(0, place).stream()
                    .map(other -> other + " = " + CREDIT_RATE)
                    .toList();
            lines += "    margin.credits { " + String.join(", ", credits) + " }\n";
        }
        return lines;
    }
}
