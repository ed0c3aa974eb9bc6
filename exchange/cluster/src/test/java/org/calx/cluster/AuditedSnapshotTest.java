package org.calx.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.calx.api.wire.CommandEncoder;
import org.calx.core.snapshot.TextSnapshotReader;
import org.calx.core.snapshot.TextSnapshotWriter;
import org.calx.model.Currency;
import org.calx.model.VenueLimits;
import org.junit.jupiter.api.Test;

class AuditedSnapshotTest {
    private static final int OPERATOR = 1;

    @Test
    void aMemberGoesOnFromAStateThatIsWhole() {
        assertThat(AuditedSnapshot.read(new TextSnapshotReader(fundedVenue()), exchange()))
                .isPositive();
    }

    /** Row 15 of the ledger is the dollars of account 1, row 9 those of the bank. */
    @Test
    void aMemberDoesNotTakePartWithAStateInWhichMoneyIsMissing() {
        String funded = fundedVenue();
        assertThat(funded).contains("\n9\n-700\n15\n700\n");
        String broken = funded.replace("\n15\n700\n", "\n15\n699\n");
        assertThatThrownBy(() -> AuditedSnapshot.read(new TextSnapshotReader(broken), exchange()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("snapshot: the state in it is broken, so this node does not join the cluster:"
                        + " ledger balances in USD sum to -1");
    }

    private static String fundedVenue() {
        ReplicatedExchange exchange = exchange();
        CommandEncoder encoder = new CommandEncoder(OPERATOR, 1);
        exchange.onMessage(1, encoder.buffer(), 0, encoder.openVenue(1, VenueLimits.defaults()));
        exchange.onMessage(1, encoder.buffer(), 0, encoder.openAccount(2, 1, "alice"));
        exchange.onMessage(1, encoder.buffer(), 0, encoder.deposit(3, 1, Currency.USD, 700));
        TextSnapshotWriter written = new TextSnapshotWriter();
        exchange.writeTo(written);
        return written.text();
    }

    private static ReplicatedExchange exchange() {
        return new ReplicatedExchange((buffer, length, firstSequence, lastSequence) -> {});
    }
}
