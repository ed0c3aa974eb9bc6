package org.calx.risk.daily;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.calx.model.Currency;
import org.calx.model.Segregation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Who puts up money before a default, and who pays after one. 100 lots are worth 200,000. */
class PrefundingTest {
    @TempDir
    Path folder;

    private RiskVenue venue;

    @AfterEach
    void close() {
        venue.close();
    }

    /** Accounts 2 and 3 each sell 50 lots to the hedger, with exactly the stress of 35 %, and never pay again. */
    private void openThin() throws IOException {
        venue = new RiskVenue(folder, "fund.payers = members", 200_000, 35_000, 35_000, 500_000);
        venue.stress(3_500);
        venue.trade(1, 2, 50);
        venue.trade(1, 3, 50);
        venue.moveTo(200);
    }

    @Test
    void withinTheStressNoCustomerPaysForAnotherAndNothingWaitsForTheOperator() throws IOException {
        openThin();
        IntStream.range(0, 4).forEach(_ -> venue.moveTo(266));

        assertThat(venue.account(1).equityMicros(Currency.USD)).isEqualTo(266_000 * Currency.MICROS);
        assertThat(venue.account(2).equityMicros(Currency.USD)).isEqualTo(2_000 * Currency.MICROS);
        assertThat(venue.margin(1)).as("35 % of 266,000").isEqualByComparingTo("93100");
        assertThat(venue.problems()).isEmpty();
    }

    /** At 2.10 each short has 30,000 against a stress of 36,750. The capital would cover one of them, but not both. */
    @Test
    void holdersAreCalledOnceTheirStressLossesTogetherExceedTheResources() throws IOException {
        openThin();
        venue.done(venue.operator.setHouseCapital(Currency.USD, 13_500 * Currency.MICROS));
        IntStream.range(0, 3).forEach(_ -> venue.moveTo(210));
        assertThat(venue.call(RiskVenue.OPERATOR, "get_resources", "{}")
                        .at("/currencies/0/uncovered")
                        .decimalValue())
                .isEqualByComparingTo("13500");
        assertThat(venue.account(2).call(Currency.USD)).isEmpty();

        venue.done(venue.operator.setHouseCapital(Currency.USD, 10_000 * Currency.MICROS));
        IntStream.range(0, 2).forEach(_ -> venue.moveTo(210));
        assertThat(venue.account(2).call(Currency.USD).orElseThrow().amountMicros())
                .isEqualTo(6_750 * Currency.MICROS);
        assertThat(venue.wasCalled(2)).isTrue();
        assertThat(venue.margin(1))
                .as("the funded hedger stays below 35 % of 210,000")
                .isLessThan(new BigDecimal(73_500));
        assertThat(venue.wasCalled(1)).isFalse();
    }

    /** At 2.30 each short has 20,000, which covers 10 % of 115,000 but not its stress of 35 %. Account 3 has 25,000 more. */
    @Test
    void anAccountThatAnAnnouncedRiseWouldLeaveShortIsWarnedOnceBeforeItsCall() throws IOException {
        openThin();
        venue.deposit(3, new BigDecimal(25_000));
        venue.moveTo(230);
        venue.hosted.restart();
        venue.settleDown();

        JsonNode warnings = warnings();
        assertThat(warnings).hasSize(1);
        assertThat(warnings.at("/0/account_id").intValue()).isEqualTo(2);
        assertThat(warnings.at("/0/notice/state").asString()).isEqualTo("expected");
        assertThat(warnings.at("/0/notice/amount").decimalValue()).isEqualByComparingTo("20250");
        assertThat(venue.wasCalled(2)).isFalse();

        venue.done(venue.operator.setMark(RiskVenue.NEAR, 2_900_000));
        venue.settleDown();
        assertThat(warnings().findValuesAsString("account_id"))
                .as("a loss during the notice leaves account 3 short of the range that the jump has raised")
                .containsExactlyInAnyOrder("2", "3");
    }

    private JsonNode warnings() {
        return venue.call(RiskVenue.OPERATOR, "calx_notices", "{'names': []}");
    }

    /** At 3.00 each short has lost 50,000. */
    @Test
    void beyondTheStressTheProblemNamesTheStepsThatEndIt() throws IOException {
        openThin();
        venue.moveTo(300);
        for (int account : new int[] {2, 3}) {
            assertThat(venue.hosted.runtime.problems().getFirst().text())
                    .contains(
                            "account " + account + " is in default and owes 15000.00 USD",
                            "capital --amount 15000.00",
                            "--instrument H100-30JUN27");
            venue.done(venue.operator.setHouseCapital(Currency.USD, 15_000 * Currency.MICROS));
            venue.done(venue.operator.tearUp(account, RiskVenue.NEAR));
            venue.done(venue.operator.closeDefault(account, Currency.USD, 100));
            venue.settleDown();
        }
        assertThat(venue.problems()).isEmpty();
        assertThat(venue.account(1).equityMicros(Currency.USD)).isEqualTo(300_000 * Currency.MICROS);
    }

    @Test
    void onlyAClearingMemberWithClientsContributes() throws IOException {
        openThin();
        venue.done(venue.operator.assignAccount(2, 4, Segregation.INDIVIDUAL, 0));
        venue.endDays(2, "2.00");

        assertThat(IntStream.rangeClosed(1, 4)
                        .map(account -> venue.contribution(account).signum()))
                .containsExactly(0, 0, 0, 1);
    }

    /** The lab wins as the index jumps by 30 %, and its margin rises at the settlement at which the fund is collected. */
    @Test
    void aCollectionLeavesAnnouncedMargin() throws IOException {
        venue = new RiskVenue(folder, "", 30_000, 500_000);
        venue.trade(1, 2, 100);
        venue.moveTo(200);
        IntStream.range(0, 2).forEach(_ -> venue.moveTo(260));

        assertThat(venue.contribution(1))
                .as("its 90,000 are less than the proposed 42 % of 260,000")
                .isZero();
        assertThat(venue.wasCalled(1)).isFalse();
    }

    /** 8,000 of 30,000 are collected. At 1.90 the account has 12,000 against a margin of 19,000. */
    @Test
    void aContributionComesBackBeforeItsPayerIsCalled() throws IOException {
        venue = new RiskVenue(folder, "", 30_000, 500_000);
        venue.trade(1, 2, 100);
        venue.endDays(2, "2.00");
        venue.moveTo(190);

        assertThat(venue.contribution(1)).isLessThanOrEqualTo(new BigDecimal(1_000));
        assertThat(venue.wasCalled(1)).isFalse();
    }

    /** The range rises from 10 % to 12.5 %, which is 6,500 more, after the end of the day has taken all free cash. */
    @Test
    void aFundCollectedElsewhereGivesWayToAnAnnouncedRise() throws IOException {
        venue = new RiskVenue(folder, "fund.enabled = false", 30_000, 500_000);
        venue.trade(1, 2, 100);
        venue.moveTo(200);
        venue.moveTo(260);
        venue.done(venue.operator.setFundContribution(1, Currency.USD, 64_000 * Currency.MICROS));
        venue.moveTo(260);

        assertThat(venue.contribution(1)).isEqualByComparingTo("57500");
        assertThat(venue.wasCalled(1)).isFalse();
    }

    /** With a floor of 15 %, no stress and all customers paying, the index jumps by 30 %. If the mark follows, the short defaults, which blocks refunds. */
    @ParameterizedTest
    @CsvSource({"12, 200", "12, 260", "13, 200", "13, 260"})
    void onAnOlderVenueTheFundNeverCallsTheWinningHedger(int protocol, int markCents) throws IOException {
        venue = new RiskVenue(protocol, folder, "floors.H100 = 0.15", 200_000, 61_000);
        venue.trade(1, 2, 182);
        venue.endDays(2, "2.00");
        assertThat(venue.contribution(1)).isPositive();
        for (int day = 0; day < 6; day++) {
            venue.done(venue.operator.setMark(RiskVenue.NEAR, markCents * 10_000L));
            venue.settleDown();
            venue.endDay("2.60");
        }
        assertThat(venue.wasCalled(1)).isFalse();
    }
}
