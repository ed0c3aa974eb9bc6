package org.calx.gateway.auth;

import static org.assertj.core.api.Assertions.assertThat;

import org.calx.model.ApiKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Deribit's words leave of a key that may read and trade. */
class ScopeTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''|RT",
                "connection|RT",
                "session:bot expires:3600 mainaccount ip:*|RT",
                "wallet:none block_trade:none|RT",
                "account:read|R",
                "account:read_write|R",
                "trade:read|R",
                "trade:read_write|RT",
                "account:read trade:read_write|RT",
                "account:read,trade:read|R",
                "account:none trade:read_write|RT",
                "account:read trade:none|R",
                "trade:none|R",
                "account:none|T",
                "trade:none account:none|''",
                "wallet:read|''",
                "account:read_write block_trade:read_write connection custody:read_write mainaccount name:ccxt trade:read_write wallet:read_write|RT",
            })
    void leavesWhatItNames(String scope, String left) {
        int scopes = Scope.parse(scope).narrow(ApiKey.READ | ApiKey.TRADE);
        assertThat(scopes & ApiKey.READ).isEqualTo(left.contains("R") ? ApiKey.READ : 0);
        assertThat(scopes & ApiKey.TRADE).isEqualTo(left.contains("T") ? ApiKey.TRADE : 0);
        assertThat(Scope.parse(scope).narrow(ApiKey.READ) & ApiKey.TRADE).isZero();
    }
}
