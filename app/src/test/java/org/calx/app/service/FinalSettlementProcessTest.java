package org.calx.app.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import org.calx.api.client.ExchangeClient;
import org.calx.api.client.SigningKey;
import org.calx.model.Fixing;
import org.calx.model.FixingStatus;
import org.calx.model.MarketPhase;
import org.calx.model.SenderRole;
import org.calx.testkit.process.Running;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code calx operate status} and {@code final-settlement} as processes, at a real node. */
@Tag("long")
class FinalSettlementProcessTest {
    private static final int SECOND_OPERATOR = 3;
    private static final int LAST = (int) LocalDate.of(2026, 12, 31).toEpochDay();

    @TempDir
    Path folder;

    @Test
    void theStatusNamesAHeldMonthAndTwoOperatorsApproveIt() throws IOException {
        try (ProcessVenue venue = new ProcessVenue(folder)) {
            ExchangeClient first = venue.operator;
            venue.done(first.setMarketPhase(1, LAST - 9, MarketPhase.CLOSED));
            venue.done(first.setMarketPhase(1, LAST, MarketPhase.CLOSED));
            venue.done(first.settleInstrument(1, LAST));
            venue.done(first.publishFixing(new Fixing(1, LAST, 2_400_000, 5, FixingStatus.FINAL)));
            venue.done(first.setOperatorKey(
                    SECOND_OPERATOR,
                    SenderRole.OPERATOR,
                    SigningKey.open(folder.resolve("second.pem")).publicKey()));
            String config = venue.config("sender = " + SECOND_OPERATOR + "\nkey = second.pem");

            Running status = venue.start("operate", "status", "--config", config);
            status.awaitLine("H100-31DEC26  final settlement is stopped: 1 of 8 fixings are final and 7 are required");
            assertThat(status.exitCode()).isZero();

            assertThat(venue.done(first.approveFinalSettlement(1, 1)).reference())
                    .as("a proposal")
                    .isNegative();
            Running approval = venue.start(
                    "operate",
                    "final-settlement",
                    "--instrument",
                    "H100-31DEC26",
                    "--fixings",
                    "1",
                    "--config",
                    config);
            assertThat(approval.exitCode()).as("%s", approval.errors()).isZero();

            venue.done(first.expireInstrument(1, LAST));
        }
    }
}
