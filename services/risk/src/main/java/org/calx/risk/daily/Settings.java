package org.calx.risk.daily;

import com.typesafe.config.ConfigUtil;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.calx.app.config.ConfigFile;
import org.calx.model.Currency;
import org.calx.model.ProductParameters;
import org.calx.model.RiskRules;
import org.calx.risk.addon.AntiProcyclicality;

/**
 * The service's keys; {@code docs/operating/daily-risk.md} describes them.
 *
 * @param notice the least time between the announcement of a change and its effect
 * @param serviceAccounts hold others' money, so they get no drawdown limit or rating and pay nothing into the fund
 * @param drawdownBps for every other account; empty to leave them alone
 * @param accountDrawdownBps replace it for single accounts
 */
record Settings(
        Duration notice,
        Scan scan,
        Concentration concentration,
        Fund fund,
        Liquidity liquidity,
        boolean hasRatings,
        Watch watch,
        Set<Integer> serviceAccounts,
        OptionalInt drawdownBps,
        Map<Integer, Integer> accountDrawdownBps) {
    static final Set<String> KEYS = Set.of(
            "notice",
            "scan",
            "floors",
            HedgeMethods.HOUSE_KEY,
            "concentration",
            "fund",
            "thin-liquidity",
            "ratings",
            "watch",
            "service-accounts",
            "drawdown-limit",
            "drawdown-limits");

    private static final int BPS_DIGITS = 4;
    private static final int MICRO_DIGITS = 6;
    private static final int MAX_CLOSE_OUT_DAYS = 30;
    private static final long MAX_MONEY_MICROS = 1_000_000_000L * Currency.MICROS;

    /** @param floorsBps by product code */
    record Scan(
            boolean isOn,
            int closeOutDays,
            int swapCloseOutDays,
            AntiProcyclicality procyclicality,
            int maxRiseBps,
            int maxFallBps,
            Map<String, Integer> floorsBps) {}

    /** @param specialBps of a lot's margin, for each lot above the share of open interest */
    record Concentration(boolean isOn, int minLots, int specialBps) {}

    /** @param minMarginMicros members with less margin pay nothing */
    record Fund(boolean isOn, int bufferPermille, int lookBackDays, long minMarginMicros, Payers payers) {
        /** Who contributes. */
        enum Payers {
            /** Every account without a clearing member. */
            ALL,
            /** Only clearing members that have clients. */
            MEMBERS
        }
    }

    /** @param depthBps of the usual depth, below which a book is thin */
    record Liquidity(Action action, int depthBps, int widenBps, int rangeBps, Duration call) {
        /** What thin liquidity leads to. */
        enum Action {
            NONE,
            WIDEN,
            AUCTION
        }
    }

    /** @param related the accounts in which an operator has an interest, by sender id */
    record Watch(ZoneId zone, LocalTime from, LocalTime until, int maxOverrides, Map<Integer, Set<Integer>> related) {}

    /** @throws UserError naming the key that is wrong */
    static Settings read(ConfigFile file) {
        allow(file, "ratings", "enabled");
        Map<Integer, Integer> drawdowns = new TreeMap<>();
        for (String account : names(file, "drawdown-limits")) {
            String key = "drawdown-limits." + ConfigUtil.quoteString(account);
            drawdowns.put(id(file, key, account), bps(file, key, 0, 0));
        }
        return new Settings(
                file.duration("notice", Duration.ofHours(1), Duration.ofDays(30), Duration.ofHours(12)),
                scan(file),
                concentration(file),
                fund(file),
                liquidity(file),
                file.yes("ratings.enabled", true),
                watch(file),
                ids(file, "service-accounts"),
                file.has("drawdown-limit") ? OptionalInt.of(bps(file, "drawdown-limit", 0, 0)) : OptionalInt.empty(),
                drawdowns);
    }

    private static Scan scan(ConfigFile file) {
        allow(
                file,
                "scan",
                "enabled",
                "close-out-days",
                "swap-close-out-days",
                "procyclicality",
                "max-rise",
                "max-fall");
        Map<String, Integer> floors = new TreeMap<>();
        for (String product : names(file, "floors")) {
            floors.put(product, (int)
                    file.decimal("floors." + ConfigUtil.quoteString(product), BPS_DIGITS, 1, 10L * RiskRules.UNIT_BPS));
        }
        int days = file.whole("scan.close-out-days", 1, MAX_CLOSE_OUT_DAYS, 2);
        return new Scan(
                file.yes("scan.enabled", true),
                days,
                file.whole("scan.swap-close-out-days", days, MAX_CLOSE_OUT_DAYS, Math.max(days, 5)),
                file.oneOf("scan.procyclicality", AntiProcyclicality.class, AntiProcyclicality.LONG_RUN_FLOOR),
                bps(file, "scan.max-rise", 0, 2_500),
                bps(file, "scan.max-fall", 1, 500),
                floors);
    }

    private static Concentration concentration(ConfigFile file) {
        allow(file, "concentration", "enabled", "min-lots", "special");
        return new Concentration(
                file.yes("concentration.enabled", true),
                file.whole("concentration.min-lots", 1, (int) ProductParameters.MAX_LOTS, 500),
                bps(file, "concentration.special", 0, 1_000));
    }

    private static Fund fund(ConfigFile file) {
        allow(file, "fund", "enabled", "buffer", "look-back-days", "min-margin", "payers");
        return new Fund(
                file.yes("fund.enabled", true),
                Math.ceilDiv(bps(file, "fund.buffer", 0, 1_000), 10),
                file.whole("fund.look-back-days", 1, 365, 30),
                file.has("fund.min-margin")
                        ? file.decimal("fund.min-margin", MICRO_DIGITS, 0, MAX_MONEY_MICROS)
                        : 10_000 * Currency.MICROS,
                file.oneOf("fund.payers", Fund.Payers.class, Fund.Payers.ALL));
    }

    private static Liquidity liquidity(ConfigFile file) {
        allow(file, "thin-liquidity", "action", "depth", "widen", "range", "call");
        return new Liquidity(
                file.oneOf("thin-liquidity.action", Liquidity.Action.class, Liquidity.Action.WIDEN),
                bps(file, "thin-liquidity.depth", 1, 2_000),
                bps(file, "thin-liquidity.widen", 1, 2_500),
                bps(file, "thin-liquidity.range", 1, 200),
                file.duration(
                        "thin-liquidity.call", Duration.ofSeconds(1), Duration.ofHours(1), Duration.ofMinutes(5)));
    }

    private static Watch watch(ConfigFile file) {
        allow(file, "watch", "time-zone", "from", "until", "max-overrides", "related");
        Map<Integer, Set<Integer>> related = new TreeMap<>();
        for (String sender : names(file, "watch.related")) {
            String key = "watch.related." + ConfigUtil.quoteString(sender);
            related.put(id(file, key, sender), ids(file, key));
        }
        return new Watch(
                parse(file, "watch.time-zone", "UTC", ZoneId::of),
                parse(file, "watch.from", "07:00", LocalTime::parse),
                parse(file, "watch.until", "22:00", LocalTime::parse),
                file.whole("watch.max-overrides", 0, 1_000, 5),
                related);
    }

    private static <T> T parse(ConfigFile file, String key, String usual, Function<String, T> parser) {
        try {
            return parser.apply(file.text(key, usual));
        } catch (DateTimeException _) {
            throw file.wrong(key, "must be a value such as \"" + usual + "\", not " + file.text(key));
        }
    }

    private static Set<Integer> ids(ConfigFile file, String key) {
        return file.texts(key).stream().map(text -> id(file, key, text)).collect(Collectors.toSet());
    }

    private static int id(ConfigFile file, String key, String text) {
        if (!text.matches("[1-9]\\d{0,8}")) {
            throw file.wrong(key, "needs the number of an account or operator, not " + text);
        }
        return Integer.parseInt(text);
    }

    private static Set<String> names(ConfigFile file, String section) {
        return file.has(section) ? file.names(section) : Set.of();
    }

    private static int bps(ConfigFile file, String key, int minBps, int usualBps) {
        return file.has(key) ? (int) file.decimal(key, BPS_DIGITS, minBps, RiskRules.UNIT_BPS) : usualBps;
    }

    private static void allow(ConfigFile file, String section, String... keys) {
        if (file.has(section)) {
            file.refuseUnknown(section, Set.of(keys));
        }
    }
}
