package org.calx.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.ProtocolVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BalancesTest {
    private static final int ACCOUNTS = 3;

    /** Four house accounts and three currencies. */
    private final Balances balances = new Balances(4, ACCOUNTS, 3);

    /** What a later build may have. */
    private final Balances larger = new Balances(6, 2 * ACCOUNTS, 5);

    @ParameterizedTest
    @EnumSource(ProtocolVersion.class)
    void aBuildWithMoreHouseAccountsAndCurrenciesGivesEveryMemberItsOwnCash(ProtocolVersion version) {
        for (int id = -4; id <= ACCOUNTS; id++) {
            for (Currency currency : id == 0 ? new Currency[0] : Currency.values()) {
                balances.add(id, currency, id * 1_000L + currency.ordinal());
            }
        }
        larger.readFrom(new TextSnapshotReader(write(balances, version)), version);
        for (int id = -6; id <= 2 * ACCOUNTS; id++) {
            for (Currency currency : Currency.values()) {
                long expected = id >= -4 && id != 0 && id <= ACCOUNTS ? id * 1_000L + currency.ordinal() : 0;
                assertThat(larger.micros(id, currency))
                        .as("%s of ledger account %d", currency, id)
                        .isEqualTo(expected);
            }
        }
        assertThat(write(larger, version)).isEqualTo(write(balances, version));
    }

    /** The fifth house account would be row −2 or −3: no reader of these versions could tell whose it is. */
    @Test
    void anAccountThatAVersionDoesNotHaveIsNotWritten() {
        larger.add(-5, Currency.EUR, 1);
        assertThatThrownBy(() -> write(larger, ProtocolVersion.FIRST)).hasMessageContaining("-5 has money in EUR");
        assertThat(write(larger, ProtocolVersion.ORDER_TERMS)).isEqualTo("-5\n1\n1\n0\n");
    }

    /** Row (4 + 2) × 3 + 1 of the released form: account 2, EUR. */
    @Test
    void theReleasedFormNumbersItsRows() {
        balances.add(2, Currency.EUR, 70);
        assertThat(write(balances, ProtocolVersion.FIRST)).isEqualTo("1\n19\n70\n");
    }

    @Test
    void aCurrencyThatThisBuildDoesNotKnowIsNamed() {
        TextSnapshotReader reader = new TextSnapshotReader("7\n9\n1\n0\n");
        assertThatThrownBy(() -> larger.readFrom(reader, ProtocolVersion.ORDER_TERMS))
                .hasMessage("snapshot: account 7 has an amount in currency 9, which this build does not know");
    }

    private static String write(Balances balances, ProtocolVersion version) {
        TextSnapshotWriter writer = new TextSnapshotWriter();
        balances.writeTo(writer, version);
        return writer.text();
    }
}
