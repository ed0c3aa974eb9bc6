package org.calx.risk.daily;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.calx.api.client.CommandOutcome;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.OrderRequest;
import org.calx.api.client.SigningKey;
import org.calx.model.Currency;
import org.calx.model.Rating;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.model.Side;
import org.calx.service.Problem;
import org.calx.service.method.Caller;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DailyMembersTest {
    @TempDir
    Path folder;

    private RiskVenue venue;

    @AfterEach
    void close() {
        venue.close();
    }

    /**
     * Members 1 and 2 are short 100 lots each, and 3 is long 200. The export ban moves the price by 1.34, so each short loses 134,000 against
     * 20,000 of margin: 228,000 together, and 250,800 with the buffer. Shared by margin and rounded up, that is 63,000, 63,000 and 130,000.
     */
    private void openFund(long cashOfFirst) throws IOException {
        venue = new RiskVenue(folder, "fund.look-back-days = 3", cashOfFirst, 500_000, 500_000, 5_000, 5_000);
        venue.trade(3, 1, 100);
        venue.trade(3, 2, 100);
        venue.trade(4, 5, 1);
        venue.endDay("2.00");
    }

    @Test
    void theFundCoversTwoAfterNoticeSparesSmallCustomersAndComesBack() throws IOException {
        openFund(500_000);
        assertThat(venue.report().at("/funds/0/uncovered").decimalValue()).isEqualByComparingTo("228000");
        assertThat(venue.report().at("/funds/0/scenarios/0/account_ids").toString())
                .isEqualTo("[1,2]");
        assertThat(venue.report().at("/funds/0/scenarios").size()).isGreaterThanOrEqualTo(14);
        assertThat(venue.contribution(1)).isZero();
        assertThat(venue.notices(1).path("announced").findValuesAsString("account_id"))
                .containsExactly("1");

        venue.endDay("2.00");
        assertThat(IntStream.rangeClosed(1, 5)
                        .map(account -> venue.contribution(account).intValueExact()))
                .containsExactly(63_000, 63_000, 130_000, 0, 0);
        assertThat(venue.report().at("/funds/0/covers_two").asBoolean()).isTrue();

        venue.trade(1, 3, 100);
        venue.trade(2, 3, 100);
        venue.endDays(2, "2.00");
        assertThat(venue.contribution(3)).isZero();
        assertThat(venue.problems()).isEmpty();
    }

    @Test
    void aMemberThatCannotPayKeepsItsMarginAndNobodyPaysForIt() throws IOException {
        openFund(30_000);
        venue.endDay("2.00");

        assertThat(venue.contribution(1))
                .as("30,000 less its margin and a tenth of that")
                .isEqualByComparingTo("8000");
        assertThat(venue.account(1).call(Currency.USD)).isEmpty();
        assertThat(venue.contribution(2)).isEqualByComparingTo("63000");
        assertThat(venue.report().at("/funds/0/covers_two").asBoolean()).isFalse();
        assertThat(venue.hosted.runtime.problems())
                .singleElement()
                .extracting(Problem::text)
                .asString()
                .contains("account 1 cannot pay 55000.00 USD");

        venue.endDays(3, "2.00");
        assertThat(venue.report().at("/proposals/0/after").asString())
                .as("three days in arrears")
                .isEqualTo("B");
        venue.done(venue.operator.deposit(1, Currency.USD, 55_000 * Currency.MICROS));
        venue.settleDown();
        assertThat(venue.contribution(1)).isEqualByComparingTo("63000");
        assertThat(venue.problems()).isEmpty();
    }

    /** Account 4 loses 10 lots × 1,000 hours × 1.00 on cash of 5,000, so the fund pays 5,000. */
    @Test
    void whatADefaultTakesFromTheFundIsCalledAgainOnlyAfterNotice() throws IOException {
        openFund(500_000);
        venue.endDay("2.00");
        venue.trade(4, 5, 9);
        venue.done(venue.operator.setMark(RiskVenue.NEAR, 1_000_000));
        venue.trade(5, 4, 10, 100);
        venue.done(venue.operator.closeDefault(4, Currency.USD, 0));
        venue.settleDown();
        assertThat(venue.contribution(2)).as("63,000 less 63/256 of 5,000").isEqualByComparingTo("61769.53125");
        assertThat(venue.problems()).isEmpty();

        venue.hosted.restart();
        venue.endDay("2.00");
        assertThat(venue.contribution(2)).isEqualByComparingTo("61769.53125");
        venue.endDay("2.00");
        assertThat(venue.contribution(2)).isGreaterThanOrEqualTo(new BigDecimal(63_000));
    }

    @Test
    void aRatingIsProposedOnceAndRaisesMarginOnlyAfterApprovalAndNotice() throws IOException {
        venue = new RiskVenue(
                folder, "drawdown-limit = 0.4, drawdown-limits.2 = 0.1, watch.related.7 = [1]", 100_000, 100_000);
        venue.trade(1, 2, 10);
        venue.call(RiskVenue.OPERATOR, "set_statement", "{'account_id': 1, 'statement': {'total_assets': 10}}");
        venue.endDays(2, "2.00");
        assertThat(venue.report().path("proposals").findValuesAsString("after")).containsExactly("C");
        assertThatThrownBy(() -> venue.call(
                        Caller.operator(7, "operator"),
                        "decide",
                        "{'change_id': %s, 'approve': false}",
                        venue.report().at("/proposals/0/change_id")))
                .hasMessageContaining("related to you");

        venue.decide(true);
        venue.endDay("2.00");
        assertThat(venue.margin(1)).isEqualByComparingTo("2000");
        venue.endDay("2.00");
        assertThat(venue.margin(1)).isEqualByComparingTo("2200");
        assertThat(List.of(
                        venue.account(1).risk().drawdownBps(),
                        venue.account(2).risk().drawdownBps()))
                .containsExactly(4_000, 1_000);

        venue.done(venue.operator.setAccountRisk(venue.account(1).risk().withRating(Rating.A)));
        venue.endDays(2, "2.00");
        assertThat(venue.account(1).risk().rating()).isEqualTo(Rating.A);
        assertThat(venue.report().path("proposals")).isEmpty();
    }

    @Test
    void operatorsAreWatchedAndCannotReviewThemselves() throws IOException {
        venue = new RiskVenue(folder, "watch { related.1 = [2], max-overrides = 2 }", 100_000, 100_000);
        SigningKey key = SigningKey.generate();
        SigningKey serviceKey = SigningKey.generate();
        venue.done(venue.operator.setOperatorKey(1, SenderRole.OPERATOR, key.publicKey()));
        ExchangeClient signed = venue.exchange.client(1, 2, key);
        Consumer<CompletableFuture<CommandOutcome>> done = command -> {
            while (!command.isDone()) {
                signed.poll();
            }
            assertThat(command.join().reason()).isEqualTo(RejectReason.NONE);
        };
        done.accept(signed.setOperatorKey(RiskVenue.RISK, SenderRole.SERVICE, serviceKey.publicKey()));
        venue.hosted.signedWith(serviceKey).restart();
        done.accept(signed.deposit(1, Currency.USD, 1));
        done.accept(signed.withdraw(1, Currency.USD, 1));
        // A year's holidays are the second override.
        IntStream.rangeClosed(1, 12)
                .forEach(month -> done.accept(
                        signed.setHolidays(1, (int) LocalDate.of(2027, month, 1).toEpochDay(), 1)));
        venue.settleDown();
        assertThat(venue.report().path("alerts")).isEmpty();

        done.accept(signed.deposit(2, Currency.USD, 1));
        done.accept(signed.withdraw(1, Currency.USD, 1));
        venue.pass(Duration.ofHours(15));
        done.accept(signed.deposit(1, Currency.USD, 1));
        done.accept(signed.submitOrder(OrderRequest.limit(1, RiskVenue.NEAR, Side.BUY, 200, 1)));
        venue.settleDown();
        assertThat(venue.report().path("alerts").findValuesAsString("text"))
                .containsExactly(
                        "entered an order for account 1",
                        "deposit at 03:00",
                        "more than 2 overrides, then withdraw",
                        "deposit for related account 2");
        assertThatThrownBy(() -> venue.call(RiskVenue.OPERATOR, "review_alert", "{'alert_id': 1}"))
                .hasMessageContaining("another operator");
        assertThat(venue.call(Caller.operator(100, "operator"), "review_alert", "{'alert_id': 1}")
                        .path("reviewed_by")
                        .asString())
                .isEqualTo("operator:100");
    }
}
