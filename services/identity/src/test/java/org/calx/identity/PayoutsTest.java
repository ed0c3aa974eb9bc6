package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.identity.IdentityVenue.error;
import static org.calx.identity.IdentityVenue.json;
import static org.calx.identity.OwnAccessStage.ACCOUNT;
import static org.calx.identity.OwnAccessStage.PRIVATE;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.function.Supplier;
import org.calx.model.Currency;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Scheduled payouts, through the real gateway and exchange. */
class PayoutsTest {
    private static final String IBAN = "DE02120300000000202051";

    @Test
    void freeCashAboveWhatIsKeptGoesOutInWholeCentsUntilTheBankAccountIsRemoved(@TempDir Path folder)
            throws IOException {
        try (OwnAccessStage stage = new OwnAccessStage(folder)) {
            IdentityVenue venue = stage.venue;
            venue.done(venue.operator.deposit(ACCOUNT, Currency.EUR, 4_999_976_314L));
            OwnAccessStage.Holder admin = stage.holder("ada@example.com", "admin", ACCOUNT);
            TestClient client = admin.client();
            String method = PRIVATE + "set_payout_schedule";
            String schedule = json("'currency':'EUR','every':'day','keep':100,'address':'%s'", IBAN);
            assertThat(error(client.call(method, schedule))).isEqualTo("confirmation_needed");
            assertThat(OwnAccessStage.callConfirmed(client, admin.device(), method, schedule)
                            .at("/result/every")
                            .asString())
                    .isEqualTo("day");

            stage.pass(Duration.ofDays(3));
            TestClient later = venue.client(stage.signIn(admin.device()).get("result"));
            Supplier<JsonNode> withdrawals = () -> later.result("private/get_withdrawals", json("'currency':'EUR'"))
                    .get("data");
            Poll.until("the payout is requested", () -> !withdrawals.get().isEmpty());
            assertThat(withdrawals.get().findValuesAsString("amount")).containsExactly("4899.97");

            later.result(PRIVATE + "remove_bank_account", json("'address':'%s'", IBAN));
            assertThat(later.result(PRIVATE + "get_payout_schedules", "{}")).isEmpty();
        }
    }

    @Test
    void weeksBeginOnMondayAndMonthsOnTheFirst() {
        LocalDate monday = LocalDate.of(2027, 2, 1);
        assertThat(Payouts.PayoutInterval.values())
                .extracting(every -> every.next(monday).toString())
                .containsExactly("2027-02-02", "2027-02-08", "2027-03-01");
    }
}
