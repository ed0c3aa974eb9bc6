package org.calx.supervision.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.calx.api.client.ExchangeClient;
import org.calx.model.Currency;
import org.calx.model.RejectReason;
import org.calx.model.SenderRole;
import org.calx.supervision.customer.AccountRules;
import org.calx.supervision.customer.AccountRules.Act;
import org.calx.supervision.customer.AccountRules.Kind;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which withdrawals pass a deposit through. */
class SourceOfFundsTest {
    private static final int FINANCE = 12;
    private static final String IBAN = "DE89370400440532013000";

    /** The trader has paid in 100,000, and a service pays it 100,000 of a lender's cash or of its own. */
    @ParameterizedTest
    @CsvSource({"true, 100000, false", "true, 185000, true", "false, 85000, true"})
    void aLoanLeavesBeforeTheDeposit(boolean isLoan, long dollars, boolean isHeld, @TempDir Path folder)
            throws IOException {
        try (SupervisedVenue venue = new SupervisedVenue(folder, "")) {
            int payerId = isLoan ? SupervisedVenue.MAKER_ACCOUNT : SupervisedVenue.TRADER_ACCOUNT;
            long micros = 100_000 * Currency.MICROS;
            venue.done(venue.operator.registerSender(FINANCE, SenderRole.SERVICE, 0));
            venue.gateway.setAllowance(payerId, FINANCE, micros, Currency.USD);
            venue.gateway.poll();
            ExchangeClient finance = venue.client(FINANCE);
            finance.holdFunds(payerId, micros, Currency.USD, 1);
            var paid = isLoan
                    ? finance.payFunds(payerId, SupervisedVenue.TRADER_ACCOUNT, micros, Currency.USD, 1)
                    : finance.releaseFunds(payerId, micros, Currency.USD, 1);
            while (!paid.isDone()) {
                finance.poll();
            }
            assertThat(paid.join().reason()).isEqualTo(RejectReason.NONE);
            venue.work();
            venue.restart();

            assertThat(venue.withdraw(dollars, IBAN).accepted()).isTrue();
            assertThat(venue.call(SupervisedVenue.ALICE, "get_cases")
                            .at("/cases/0/rules/0")
                            .asString(""))
                    .isEqualTo(isHeld ? "pass_through" : "");
            assertThat(venue.traderMayTrade()).isEqualTo(!isHeld);
        }
    }

    @ParameterizedTest
    @CsvSource({"USD, 1000, 0", "USD, 100000, 1", "EUR, 1000, 1"})
    void olderIncomeCountsOnceAndInItsCurrency(String currency, long withdrawnBefore, int findings) {
        List<Act> earlier = List.of(
                act(Kind.DEPOSIT, 30, "USD", 20_000),
                act(Kind.WITHDRAWAL, 2, "USD", withdrawnBefore),
                act(Kind.INCOME, 1, currency, 100_000));

        assertThat(AccountRules.check(
                        earlier, act(Kind.WITHDRAWAL, 31, "USD", 100_000), 10_000 * Currency.MICROS, false))
                .hasSize(findings);
    }

    private static Act act(Kind kind, int day, String currency, long amount) {
        return new Act(kind, Duration.ofDays(day).toNanos(), currency, amount * Currency.MICROS, IBAN);
    }
}
