package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.identity.IdentityVenue.error;
import static org.calx.identity.IdentityVenue.json;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.calx.testkit.client.TestClient;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A command line's login, through a gateway. */
class DeviceLoginTest {
    private static final String START = "public/identity.start_login";
    private static final String GET = "private/identity.get_login";
    private static final String APPROVE = "private/identity.approve_login";

    @TempDir
    private Path folder;

    @Test
    void onlyTheProgramThatAskedGetsTheKeyOnceAndItEndsWithThePerson() throws IOException {
        try (IdentityVenue venue = new IdentityVenue(folder, "")) {
            TestClient admin = venue.client(
                    venue.person("ada", "admin", IdentityVenue.TRADER_ACCOUNT).session());
            IdentityVenue.Person renter = venue.person("rex", "renter", IdentityVenue.TRADER_ACCOUNT);
            TestClient page = venue.client(renter.session());
            TestClient program = venue.client();
            JsonNode started = program.result(START, "{}");
            String device = started.get("device_code").asString();
            String code = started.get("user_code").asString();
            assertThat(state(program, device)).isEqualTo("authorization_pending");

            JsonNode key = page.result("private/create_api_key", json("'max_scope':'account:read rent'"));
            String approval = "'user_code':'" + code.toLowerCase(Locale.ROOT) + "','key_id':'%s','secret':'%s'";
            assertThat(error(page.call(APPROVE, json(approval, "staff", "staff"))))
                    .isEqualTo("invalid_params");
            String own = json(
                    approval, key.get("id").asString(), key.get("client_secret").asString());
            page.result(APPROVE, own);
            assertThat(error(page.call(APPROVE, own))).isEqualTo("identity_not_found");
            assertThat(state(program, code.replace("-", ""))).isEqualTo("expired_token");
            JsonNode outcome = poll(program, device);
            assertThat(outcome.get("client_secret")).isEqualTo(key.get("client_secret"));
            assertThat(state(program, device)).isEqualTo("expired_token");

            admin.result("private/identity.remove_colleague", json("'user_id':%d", renter.id()));
            Poll.until("the key is revoked", () -> !admin.result("private/list_api_keys", "{}")
                    .findValues("id")
                    .contains(outcome.get("client_id")));
        }
    }

    @Test
    void loginsAreDeniedOrExpireAndBothLoginsAndGuessesAreLimited() throws IOException {
        try (IdentityVenue venue = new IdentityVenue(folder, "")) {
            TestClient page = venue.client(
                    venue.person("ada", "admin", IdentityVenue.TRADER_ACCOUNT).session());
            TestClient program = venue.client();
            JsonNode denied = program.result(START, "{}");
            String code = json("'user_code':'%s'", denied.get("user_code").asString());
            assertThat(page.result(GET, code).get("address").asString()).isEqualTo("127.0.0.1");
            page.result("private/identity.deny_login", code);
            assertThat(state(program, denied.get("device_code").asString())).isEqualTo("access_denied");
            for (int i = 0; i < 10; i++) {
                assertThat(error(page.call(GET, code))).isEqualTo("identity_not_found");
            }
            assertThat(error(page.call(GET, code))).isEqualTo("too_many_attempts");

            String device = "";
            for (int i = 0; i < 50; i++) {
                device = program.result(START, "{}").get("device_code").asString();
            }
            assertThat(error(program.call(START, "{}"))).isEqualTo("too_many_attempts");
            venue.nowMs.addAndGet(Duration.ofMinutes(10).toMillis());
            assertThat(state(program, device)).isEqualTo("expired_token");
            assertThat(error(program.call(START, "{}"))).isEmpty();
        }
    }

    private static JsonNode poll(TestClient program, String deviceCode) {
        return program.result("public/identity.poll_login", json("'device_code':'%s'", deviceCode));
    }

    private static String state(TestClient program, String deviceCode) {
        return poll(program, deviceCode).get("state").asString();
    }
}
