package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import org.calx.acceptance.golden.Worth.Event;
import org.calx.model.PayoffCode;
import org.calx.model.ProtocolVersion;
import org.junit.jupiter.api.Test;

/**
 * Promises about who pays, checked on the printed events of random histories of trading, defaults, holds, payoffs and account status.
 * They name no reject reason and no order of payment, so they do not repeat the rules.
 */
class RandomHistoriesTest {
    private static final int MAX_HISTORIES = 500;

    private static final List<String> ACCOUNTS = List.of("al", "bo", "cy", "di", "ed");
    private static final int STEPS_PER_DAY = 50;
    /** A module that pays its cap whatever the fixings are: it returns 2^40 micros. */
    private static final String MODULE =
            "0061736d01000000010a0160057f7f7f7f7f017e030201000503010001070a01067061796f666600000a0b010900428080808080200b";

    /** Lists the payoff BET with a cap of 20.00. */
    static final String PAYOFF = """
            operator: payoff-code MODULE
            operator: payoff DIGEST cap 20 fallback 0 BET product B200 fixings 2027-02-01 2027-02-01 units 1 reference 5
            """.replace("MODULE", MODULE).replace(
            "DIGEST", PayoffCode.digestOf(HexFormat.of().parseHex(MODULE)).hex());

    private static final String SETUP = PAYOFF + """
            operator: sender rental service
            operator: rules B200 frozen-loss 0
            operator: collateral 1 BILL security USD covers USD haircut 1000 age 48h
            operator: collateral 2 EURO cash EUR covers USD haircut 1000 age 48h
            operator: contribution joe {0|50|5000} USD
            operator: capital {0|20} USD
            operator: assign bo al house 0
            operator: assign cy {al|di} individual 5
            """;
    /** {@code ONE} and {@code TWO} are accounts, and {@code MARK} is the price of MAR. */
    private static final String COMMANDS = """
            ida: sell LOTS MAR at MARK; ONE: buy LOTS MAR at MARK ioc; ida: cancel-all
            ida: buy LOTS MAR at MARK; ONE: sell LOTS MAR at MARK ioc {|reduce-only}; ida: cancel-all
            kim: buy LOTS APR at 3.00; ONE: sell LOTS APR at 3.00 ioc; kim: cancel-all
            leo: buy 4 BET at 5; ONE: sell 4 BET at 5 ioc; leo: cancel-all
            operator: deposit ONE {20|100} {USD|EUR}
            ONE: request-withdrawal {5|20} {USD|EUR} to bank
            operator: withdraw ONE {5|20|100} {USD|EUR}
            operator: withdrawal ONE {1|2|3} {paid|paid|returned}
            operator: contribution ONE {0|10} {USD|EUR}
            operator: {deposit|withdraw}-collateral ONE {1|2} 10
            operator: price-collateral {1|2} 1
            ONE: allow rental 20 USD; rental: hold ONE 10 USD
            rental: release ONE 10 USD
            rental: pay ONE 10 USD to TWO
            ONE: transfer ONE TWO 5 {USD|EUR} {other|fees|margin}
            ONE: give-up MAR 5 TWO; TWO: take-up {1|2|3}
            operator: {freeze|restrict|reactivate|reactivate} ONE
            operator: close ONE
            operator: assign ONE TWO {house|individual} 5
            operator: tear-up ONE MAR; operator: tear-up ONE APR; operator: tear-up ONE BET; operator: close-default ONE USD
            operator: tear-up ONE MAR; operator: tear-up ONE APR; operator: tear-up ONE BET; operator: close-default ONE USD
            operator: close-default ONE USD
            """;

    private static final Set<String> SHARED_LOSSES =
            Set.of("DEFAULT_LOSS", "ASSESSMENT", "GAINS_HAIRCUT", "MEMBER_GUARANTEE");
    private static final Set<String> PAYMENTS = Set.of("WITHDRAWAL", "HOLD", "TRANSFER", "COMMISSION");

    /** The situations that the histories have reached. */
    private final Set<String> reached = new TreeSet<>();

    private static String history(Random random, List<Integer> settlementOffsets) {
        StringBuilder text = new StringBuilder();
        for (String account : ACCOUNTS) {
            text.append(RandomScenario.draw(
                    random,
                    "operator: account ONE\noperator: sender ONE participant for ONE\noperator: deposit ONE {100|200} USD\n"
                            .replace("ONE", account)));
        }
        text.append("operator: account fay\noperator: sender fay participant for fay\n")
                .append(RandomScenario.draw(random, SETUP));
        String mark = "3.00";
        for (int date = 1; date <= 2; date++) {
            for (int step = 0; step < STEPS_PER_DAY; step++) {
                if (random.nextInt(8) == 0) {
                    mark = RandomScenario.pick(random, "1.00", "3.00", "5.00");
                    text.append("operator: mark MAR ").append(mark).append('\n');
                }
                text.append(RandomScenario.line(random, COMMANDS)
                        .replace("ONE", account(random))
                        .replace("TWO", account(random))
                        .replace("LOTS", RandomScenario.pick(random, "10", "20"))
                        .replace("MARK", mark));
            }
            text.append("operator: phase GPUS 2027-02-0").append(date).append(" closed\n");
            for (String instrument : List.of("MAR", "APR", "BET")) {
                settlementOffsets.add(text.length());
                text.append("operator: settle %s 2027-02-0%d\n".formatted(instrument, date));
            }
            text.append(
                    "operator: fixing B200 2027-02-01 3.00 final\noperator: expire BET 2027-02-01\noperator: phase GPUS 2027-02-02 open\n");
        }
        return text.toString();
    }

    /** Fay starts with nothing, so that closing is sometimes possible. */
    private static String account(Random random) {
        return random.nextInt(8) == 0 ? "fay" : ACCOUNTS.get(random.nextInt(ACCOUNTS.size()));
    }

    @Test
    void theDefaulterPaysFirstAndNothingLeavesAStoppedAccount() {
        runUntilReached(25, List.of("others pay", "closed", "cash leaves", "payoff paid"), seed -> {
            Worth worth = new Worth();
            for (List<String> command :
                    Played.once(history(new Random(seed), new ArrayList<>())).commands()) {
                List<Event> events = command.stream().skip(1).map(Event::parse).toList();
                String where = "seed " + seed + ": " + command.getFirst();
                if (!command.getFirst().contains("close-default")) {
                    events.forEach(event -> checkNothingLeaves(worth, event, where));
                }
                events.forEach(event -> checkClosedStaysOut(worth, event, where));
                events.forEach(worth::apply);
                events.forEach(event -> checkAfterwards(worth, event, where));
            }
        });
    }

    /** Checks so many histories, and further ones until all the situations have occurred. */
    private void runUntilReached(int count, List<String> situations, LongConsumer check) {
        long[] seeds = RandomScenario.seeds(count).toArray();
        for (int i = 0; i < seeds.length || i < MAX_HISTORIES && !reached.containsAll(situations); i++) {
            check.accept(seeds[0] + i);
        }

        assertThat(reached).containsAll(situations);
    }

    /** Judged by the state before the command. */
    private void checkNothingLeaves(Worth worth, Event event, String where) {
        String giver = giver(worth, event);
        if (giver != null) {
            reached.add("cash leaves");
            assertThat(worth.status(giver)).as(where).isEqualTo("ACTIVE");
            assertThat(worth.isInsolvent(giver) || worth.isInsolvent(worth.owner(giver)))
                    .as(where)
                    .isFalse();
        }
        if ("trade".equals(event.name()) && where.contains(" ioc")) {
            String trader = where.replaceAll(".*Z (\\w+): .*", "$1");
            long boughtLots =
                    ("BUY".equals(event.get("aggressorSide")) ? 1 : -1) * Long.parseLong(event.get("quantity"));
            long lots = worth.lots(trader, event.get("instrument"));
            boolean mayReduce =
                    "RESTRICTED".equals(worth.status(trader)) && Math.abs(lots + boughtLots) < Math.abs(lots);
            assertThat(mayReduce || "ACTIVE".equals(worth.status(trader)))
                    .as(where)
                    .isTrue();
        }
    }

    /** The account that the event takes something from for good, or null. Paying a debt in one's own group is no gift. */
    private static String giver(Worth worth, Event event) {
        String debit = event.get("debit");
        return switch (event.name()) {
            case "posted" -> {
                String credit = event.get("credit");
                boolean isGift = PAYMENTS.contains(event.get("kind"))
                        && Character.isLowerCase(debit.charAt(0))
                        && !worth.owner(debit).equals(worth.owner(credit))
                        && (!Character.isLowerCase(credit.charAt(0))
                                || worth.equityMicros(credit, event.get("currency")) >= 0);
                yield isGift ? debit : null;
            }
            case "withdrawalChanged" -> "PAID".equals(event.get("status")) ? event.get("account") : null;
            case "positionMoved" -> "GIVE_UP".equals(event.get("reason")) ? event.get("account") : null;
            default -> null;
        };
    }

    private static void checkClosedStaysOut(Worth worth, Event event, String where) {
        if (Set.of("posted", "positionChanged", "collateralChanged", "accountAssigned")
                .contains(event.name())) {
            assertThat(event.fields().values()).as(where).noneMatch(name -> "CLOSED".equals(worth.status(name)));
        }
    }

    /** Judged by the state after the command. */
    private void checkAfterwards(Worth worth, Event event, String where) {
        if ("posted".equals(event.name()) && SHARED_LOSSES.contains(event.get("kind"))) {
            String defaulter = event.get("credit");
            String payer = event.get("debit").replace("FUND:", "");
            boolean repays = worth.guaranteed(defaulter).contains(payer);
            if (!repays && !worth.owner(payer).equals(worth.owner(defaulter))) {
                reached.add("others pay");
                worth.house(defaulter).forEach(account -> assertThat(worth.assets(account))
                        .as("%s, %s", where, account)
                        .isEmpty());
            }
        }
        if ("accountStatusSet".equals(event.name()) && "CLOSED".equals(event.get("status"))) {
            reached.add("closed");
            String account = event.get("account");
            assertThat(worth.assets(account)).as(where).isEmpty();
            assertThat(worth.equityMicros(account, "USD")).as(where).isZero();
            assertThat(worth.guaranteed(account)).as(where).allMatch(other -> "CLOSED".equals(worth.status(other)));
        }
        if ("posted".equals(event.name()) && "FINAL_SETTLEMENT".equals(event.get("kind"))) {
            reached.add("payoff paid");
        }
    }

    /** A default that is closed inside a settlement costs everybody what it would before it, or after it, or nothing happens. */
    @Test
    void noResultDependsOnWhereASettlementStands() {
        runUntilReached(6, List.of("the settlement matters"), seed -> {
            List<Integer> offsets = new ArrayList<>();
            String history = history(new Random(seed), offsets);
            // Before MAR, between MAR and APR, and after both.
            List<List<String>> results = offsets.subList(3, 6).stream()
                    .map(offset -> defaultsAt(ProtocolVersion.DEFAULTER_PAYS_FIRST, history.substring(0, offset)))
                    .toList();
            if (!results.get(0).equals(results.get(2))) {
                reached.add("the settlement matters");
            }

            assertThat(results.get(1)).as("seed %d", seed).isIn(List.of(), results.get(0), results.get(2));

            // From version 13 settled gains stay within reach, so even a whole settlement changes nothing.
            // Only an assessment is limited by its payer's cash, which a settlement moves.
            int assessPercent = offsets.subList(3, 6).stream()
                            .anyMatch(offset -> hasContributorShortOfCash(history.substring(0, offset)))
                    ? 0
                    : 100;
            List<List<String>> newest = offsets.subList(3, 6).stream()
                    .map(offset -> defaultsAt(ProtocolVersion.newest(), history.substring(0, offset), assessPercent))
                    .toList();
            assertThat(newest.get(1)).as("seed %d", seed).isIn(List.of(), newest.get(0));
            assertThat(newest.get(2)).as("seed %d", seed).isEqualTo(newest.get(0));
        });
    }

    /** This history leaves another account's debt unpaid from the first date. */
    @Test
    void aSecondDefaultIsSharedAlikeBeforeAndAfterTheSettlement() {
        List<Integer> offsets = new ArrayList<>();
        String history = history(new Random(20_261_291_783_698L), offsets);
        String before = history.substring(0, offsets.get(3));
        String after = history.substring(0, offsets.get(5));

        assertThat(defaultsAt(ProtocolVersion.newest(), before))
                .isEqualTo(defaultsAt(ProtocolVersion.newest(), after))
                .isNotEqualTo(defaultsAt(ProtocolVersion.THIN_VENUE, before));
    }

    private static boolean hasContributorShortOfCash(String history) {
        Worth worth = new Worth();
        Played.once(withLoss(history))
                .commands()
                .forEach(command -> command.stream().skip(1).map(Event::parse).forEach(worth::apply));
        return ACCOUNTS.stream().anyMatch(worth::lacksCashForAssessment) || worth.lacksCashForAssessment("fay");
    }

    private static List<String> defaultsAt(ProtocolVersion version, String history) {
        return defaultsAt(version, history, 100);
    }

    private static List<String> defaultsAt(ProtocolVersion version, String history, int assessPercent) {
        return Played.once(
                        version,
                        withLoss(history) + "---\noperator: close-default gil USD assess " + assessPercent + "\n")
                .fields("posted", "kind", "debit", "amount");
    }

    /** Gil loses 200 with 80, to one winner in each month. */
    private static String withLoss(String history) {
        String loss = """
                operator: account gil
                operator: deposit gil 80 USD
                operator: contribution joe 0 USD
                operator: mark MAR 3.00
                ida: sell 10 MAR at 3.00
                gil: buy 10 MAR at 3.00
                kim: sell 10 APR at 3.00
                gil: buy 10 APR at 3.00
                operator: mark MAR 2.00
                operator: mark APR 2.00
                operator: tear-up gil MAR
                operator: tear-up gil APR
                """;
        String closing = "operator: phase GPUS 2027-02-02 closed\n";
        return history.replace(closing, loss + closing);
    }
}
