package org.calx.app.records;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.view.internal.HeldMoney.Leg;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of purposes in {@code docs/account/statements.md}. */
class LegWordsTest {
    @ParameterizedTest
    @CsvSource({
        "release, bond, security, security, security",
        "contract_hold, bond, guarantee, guarantee, guarantee",
        "return, return, reserve, reserve, reserve",
        "return, return, incoming, return, return",
        "damages, credit, security, damages, damages",
        "damages, sold_rent, security, damages, sold_rent",
        "index_adjustment, correction, security, index_adjustment, index_adjustment",
        "debt_payment, credit, transit, debt_payment, debt_payment",
        "release_fee, fee, rent, release_fee, release_fee",
        "fund_payout, fee, incoming, fee, fee",
        "fund_payout, redemption, incoming, fund_payout, fund_payout",
        "usage, sold_rent, rent, usage, sold_rent",
        "usage, outage, rent, usage, outage_usage",
        "usage, tax, rent, usage, included VAT",
        "usage, commission, cover_1, cover, commission",
        "loan_payment, interest, reserve, interest, interest"
    })
    void eachSideGetsItsWord(String type, String purpose, String pocket, String payers, String payees) {
        Leg leg = new Leg(1, type, purpose, pocket, 1);

        assertThat(LegWords.forPayer(leg)).isEqualTo(payers);
        assertThat(LegWords.forPayee(leg)).isEqualTo(payees);
    }
}
