package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.testkit.service.ServiceVenue.CUSTOMER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.calx.service.ServiceProvider;
import org.calx.service.method.Caller;
import org.calx.testkit.service.ServiceConformance;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** An operator invites a user of the customer, and registers a bank account. */
class IdentityConformanceTest extends ServiceConformance {

    @Override
    protected ServiceProvider provider(InstantSource clock) {
        return new IdentityProvider();
    }

    @Override
    protected void begin() {
        venue.call(
                OPERATOR,
                "private/identity.set_bank_account",
                "{'account_id': %d, 'address': '%s 4401', 'action': 'add_now'}",
                CUSTOMER,
                PERSONAL);
    }

    @Override
    protected void finish() {
        venue.call(
                OPERATOR,
                "private/identity.invite",
                "{'username': 'quintana', 'role': 'trader', 'account_id': %d}",
                CUSTOMER);
    }

    @Override
    protected void assertOutcome() {
        assertThat(venue.call(CUSTOMER, "private/identity.get_bank_accounts", "{}")
                        .toString())
                .containsOnlyOnce(PERSONAL);
        assertThat(venue.call(OPERATOR, "private/identity.get_users", "{}").toString())
                .containsOnlyOnce("quintana");
        assertThat(venue.call(OPERATOR, "private/identity.calx_notices", "{'names': []}")
                        .toString())
                .containsOnlyOnce("new_bank_account")
                .doesNotContain(PERSONAL);
    }

    @Test
    void aUserAndABankAccountStayRemovedAfterTheStoreHasLostThat() throws IOException {
        begin();
        finish();
        Path backup = backUp();
        venue.call(OPERATOR, "private/identity.remove_user", "{'user_id': 1}");
        venue.call(
                OPERATOR,
                "private/identity.set_bank_account",
                "{'account_id': %d, 'address': '%s 4401', 'action': 'remove'}",
                CUSTOMER,
                PERSONAL);
        JsonNode banks = venue.call(CUSTOMER, "private/identity.get_bank_accounts", "{}");
        Files.move(backup, loseStore());
        venue.hosted().restart();

        assertThat(venue.call(OPERATOR, "private/identity.get_users", "{}")).isEmpty();
        assertThat(venue.call(CUSTOMER, "private/identity.get_bank_accounts", "{}"))
                .isEqualTo(banks);
    }

    @Test
    void aPayoutScheduleStaysEndedAfterTheStoreHasLostThat() throws IOException {
        begin();
        venue.call(
                CUSTOMER,
                "private/identity.set_payout_schedule",
                "{'currency': 'USD', 'every': 'day', 'address': '%s 4401'}",
                PERSONAL);
        Path backup = backUp();
        venue.call(CUSTOMER, "private/identity.end_payout_schedule", "{'currency': 'USD'}");

        Files.move(backup, loseStore());
        venue.hosted().restart();

        assertThat(venue.call(CUSTOMER, "private/identity.get_payout_schedules", "{}"))
                .isEmpty();
    }

    @Test
    void credentialsThatWereResetStayUnusableAfterTheStoreHasLostThat() throws IOException {
        String invite = "{'username': 'quintana', 'role': 'trader', 'account_id': %d, 'reset': true}";
        JsonNode token = venue.call(OPERATOR, "private/identity.invite", invite, CUSTOMER)
                .get("token");
        Runnable use = () -> venue.call(Caller.ANONYMOUS, "public/identity.get_invitation", "{'token': %s}", token);
        use.run();
        Path backup = backUp();
        venue.call(OPERATOR, "private/identity.invite", invite, CUSTOMER);

        Files.move(backup, loseStore());
        venue.hosted().restart();

        assertThatThrownBy(use::run).hasMessageContaining("invitation");
        assertThat(venue.call(OPERATOR, "private/identity.get_open_items", "{}").toString())
                .contains("invite the person again");
    }
}
