package org.calx.grid.market.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.BOB;
import static org.calx.grid.Market.RIVAL;
import static org.calx.grid.Market.SELLER;

import java.math.BigDecimal;
import java.util.Optional;
import org.calx.grid.ContractTestBase;
import org.calx.grid.methods.api.ContractApi.AcceptAnswer;
import org.calx.grid.methods.api.ContractApi.AnswerTender;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.calx.grid.methods.api.ContractApi.FirmContractView;
import org.calx.grid.methods.api.ContractApi.PostTender;
import org.calx.grid.methods.api.ContractApi.TenderId;
import org.calx.grid.methods.api.ContractApi.TenderTerms;
import org.calx.grid.methods.api.ContractApi.TenderView;
import org.calx.grid.protocol.Enrolment.GradeClass;
import org.calx.grid.protocol.Health.NodeState;
import org.calx.grid.service.GridService;
import org.calx.grid.state.Grid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's contract is terminated in its first month, after a move of 1.00. The other 23 months have 134,400 GPU-hours. */
class ReplacementTenderTest extends ContractTestBase {
    private long tenderId;

    private void signUnder(boolean isGainForCreditors) {
        fix("2.50");
        sign(24, ContractPricing.FIXED, "2.50");
        Grid grid = ((GridService) market.grid.service).grid;
        grid.transact(() -> grid.contracts.get(contractId).isGainForCreditors = isGainForCreditors);
    }

    private void terminate(int defaulter) {
        terminate(defaulter, true);
    }

    private void terminate(int defaulter, boolean isGainForCreditors) {
        signUnder(isGainForCreditors);
        assertThatThrownBy(() -> act(ALICE, "test_damages"))
                .hasMessageContaining("only a contract that was terminated");
        market.allow(defaulter, 0);
        fix(defaulter == ALICE ? "1.50" : "3.50");
        passUntil(START_S + 3 * DAY);
        act(defaulter == ALICE ? SELLER : ALICE, "terminate_contract");
        market.allow(defaulter, 5_000_000);
        market.cluster(RIVAL, 1, "2.50", 0);
        market.cluster(BOB, 1, "2.50", 0);
    }

    private void ask(int party) {
        tenderId = act(party, "test_damages")
                .replacement()
                .orElseThrow()
                .tenderId()
                .orElseThrow();
    }

    private void passDays(int days) {
        passUntil(market.nowS + days * DAY);
    }

    private void take(int owner, long answerId) {
        market.call(owner, "accept_answer", new AcceptAnswer(tenderId, answerId), FirmContractView.class);
        market.work();
        market.pass(60);
    }

    private BigDecimal correction() {
        return contract().replacement().orElseThrow().correction().orElseThrow();
    }

    @Test
    void aCheaperReplacementLowersTheDamages() {
        terminate(SELLER);
        ask(SELLER);
        assertThatThrownBy(() -> answer(SELLER, tenderId, "2.50")).hasMessageContaining("cannot answer");
        assertThatThrownBy(() -> market.call(ALICE, "cancel_tender", new TenderId(tenderId), TenderView.class))
                .hasMessageContaining("ends by itself");
        long offer = answer(RIVAL, tenderId, "3.20");
        assertThatThrownBy(() -> take(ALICE, offer)).hasMessageContaining("can be signed from");
        passDays(3);
        assertThatThrownBy(() -> answer(RIVAL, tenderId, "3.60")).hasMessageContaining("are closed");
        BigDecimal before = gain(SELLER);
        take(ALICE, offer);
        market.crashAfter(1);
        passDays(3);

        assertThat(correction()).isEqualByComparingTo("-40320");
        assertThat(gain(SELLER).subtract(before)).isEqualByComparingTo("40320");
    }

    @Test
    void aBluffThatCannotSecureItsDiscountChangesNothing() {
        terminate(SELLER);
        ask(SELLER);
        long bluff = answer(RIVAL, tenderId, "0.50");
        // Enough for the deposit of 20,160, but not for the discount of 403,200.
        market.allow(RIVAL, 100_000);
        passDays(3);
        take(ALICE, bluff);
        assertThat(correction()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3.60, 13440", "5.00, 35088"})
    void aDearerReplacementRaisesThemUpToTheDeposit(String price, String expected) {
        terminate(SELLER);
        ask(ALICE);
        long best = answer(RIVAL, tenderId, price);

        passDays(3);
        take(ALICE, best);
        assertThat(correction()).isEqualByComparingTo(expected);
    }

    @Test
    void afterABuyersDefaultOtherBuyersBidAndTheSignedPriceCounts() {
        terminate(ALICE);
        ask(ALICE);
        fix("1.60");
        assertThatThrownBy(() -> answer(BOB, tenderId, "1.80")).hasMessageContaining("this tender sells hours");
        market.call(
                BOB,
                "answer_tender",
                new AnswerTender(tenderId, Optional.of(new BigDecimal("1.80")), true),
                TenderView.class);

        passDays(3);
        take(SELLER, 1);
        assertThat(correction()).isEqualByComparingTo("-40320"); // 0.70 an hour instead of 1.00
        // 5,376 hours are prepaid. The other 129,024 need 30 % of 1.80, and the 0.20 above the curve.
        assertThat(market.held(BOB).doubleValue()).isCloseTo(5_376 * 1.80 + 129_024 * 0.74, within(0.01));
    }

    private void relet() {
        TenderTerms terms = new TenderTerms(
                "h100", 8, START_S + 90 * DAY, 1, ContractPricing.FIXED, GradeClass.C, Optional.empty());
        answer(
                SELLER,
                market.call(RIVAL, "post_tender", new PostTender("relet", terms), TenderView.class)
                        .tenderId(),
                "1.50");
    }

    @Test
    void aTenderWithoutBidsChangesNothing() {
        terminate(ALICE);
        ask(ALICE);
        market.crashAfter(1);
        passDays(4);

        assertThat(correction()).isZero();
        relet();
    }

    @Test
    void theInjuredPartysFriendMustBeatEveryRivalAndAnUnsignedAnswerChangesNothing() {
        terminate(SELLER);
        ask(ALICE);
        long friend = answer(RIVAL, tenderId, "5.00");
        answer(BOB, tenderId, "3.30");
        passDays(3);

        assertThatThrownBy(() -> take(ALICE, friend)).hasMessageContaining("only its best answer");
        passDays(3);
        assertThat(correction()).isZero();
        assertThat(market.held(ALICE)).isZero();
    }

    @Test
    void aProviderThatStopsAfterAFallGetsNothingEvenFromASignedReplacement() {
        fix("2.50");
        sign(24, ContractPricing.FIXED, "2.50");
        passUntil(START_S);
        fix("1.50");
        cluster.set("n1", NodeState.FAILED);
        passUntil(() -> contract().defaulter().isPresent());
        market.cluster(RIVAL, 1, "2.50", 0);
        ask(SELLER);
        long offer = answer(RIVAL, tenderId, "1.50");
        passDays(3);
        take(ALICE, offer);

        assertThat(correction()).isZero();
        assertThat(gain(SELLER)).as("it has paid credits").isNegative();
    }

    /** The old terms pay 134,400, less 2 % of 336,000. */
    @ParameterizedTest
    @CsvSource({"true, 0", "false, 127680"})
    void aBuyerThatStopsAfterARiseGetsItsGainOnlyUnderTheOldTerms(boolean isGainForCreditors, String expected) {
        signUnder(isGainForCreditors);
        fix("3.50");
        market.allow(ALICE, 0);
        passUntil(() -> contract().defaulter().isPresent());

        assertThat(contract().defaulter()).isPresent();
        assertThat(contract().damages()).isEqualByComparingTo(expected);
    }

    @Test
    void aMonthThatTheReplacementLeavesOutKeepsItsDamages() {
        fix("2.50");
        sign(24, ContractPricing.FIXED, "2.50");
        fix("1.50");
        passDays(1);
        market.allow(ALICE, 0);
        passUntil(() -> contract().defaulter().isPresent());
        ask(ALICE);
        market.call(
                BOB,
                "answer_tender",
                new AnswerTender(tenderId, Optional.of(new BigDecimal("1.80")), true),
                TenderView.class);
        passDays(3);
        take(SELLER, 1);

        assertThat(correction())
                .as("0.30 on 134,400 hours, less the second month's 5,376")
                .isEqualByComparingTo("-38707.20");
    }

    private void askUnderTheOldTerms() {
        terminate(SELLER, false);
        // The last delivered hours are paid meanwhile.
        passDays(2);
        ask(SELLER);
    }

    @Test
    void underTheOldTermsAnUnsignedAnswerBringsARefundFromTheDeposit() {
        askUnderTheOldTerms();
        market.allow(ALICE, 0);
        answer(SELLER, tenderId, "2.50");
        answer(RIVAL, tenderId, "3.30");
        BigDecimal before = gain(SELLER);
        passDays(6);

        assertThat(gain(SELLER).subtract(before)).isEqualByComparingTo("26880");
        assertThat(market.held(ALICE)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"true, 9.00, 13440", "false, 9.00, 0", "true, 3.50, 0"})
    void underTheOldTermsARiseNeedsARivalAndTheDefaulterCanUnderbid(
            boolean hasRival, String ownPrice, String expected) {
        askUnderTheOldTerms();
        long best = answer(RIVAL, tenderId, "3.60");
        answer(SELLER, tenderId, ownPrice);
        if (hasRival) {
            answer(BOB, tenderId, "6.00");
        }
        passDays(3);
        take(ALICE, best);

        assertThat(correction()).isEqualByComparingTo(expected);
    }

    @Test
    void damagesAreFinalAfterThreeDays() {
        terminate(SELLER);
        passDays(3);
        assertThatThrownBy(() -> ask(ALICE)).hasMessageContaining("have been final since");
    }
}
