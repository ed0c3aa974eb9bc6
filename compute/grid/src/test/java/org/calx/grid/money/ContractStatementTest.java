package org.calx.grid.money;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.grid.Market.ALICE;
import static org.calx.grid.Market.SELLER;

import org.calx.grid.ContractTestBase;
import org.calx.grid.methods.api.ContractApi.ContractPricing;
import org.junit.jupiter.api.Test;

/** The statements of the day on which a contract is signed. */
class ContractStatementTest extends ContractTestBase {
    /** 8 GPUs at 2.50 cost 14,880 for the first 31 days, and 13,440 for the next 28. Both sides deposit 10 % of what is unpaid to them. */
    @Test
    void aRefundableDepositIsNotRent() {
        fix("2.50");
        sign(2, ContractPricing.FIXED, "2.50");

        assertThat(statements(ALICE))
                .contains("hold rent 14880.00 + security 1344.00, contract 1 -16224.00")
                .contains("冻结 租金 14880.00 + 担保金 1344.00，合同 1 16224.00")
                .containsPattern("\"rent, contract 1\",.*,\"rent 14880.00 \\+ security 1344.00, contract 1\"");
        assertThat(statements(SELLER)).contains("hold security, contract 1 -2832.00");
    }

    private String statements(int account) {
        return StatementNamesTest.statements(market, account, StatementNamesTest.grid(market));
    }
}
