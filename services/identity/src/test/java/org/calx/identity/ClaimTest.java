package org.calx.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.calx.identity.IdentityVenue.error;
import static org.calx.identity.IdentityVenue.json;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.calx.identity.internal.ClaimFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A new venue's one-time link, through a gateway. */
class ClaimTest {
    private static final String INVALID = "invitation_invalid";

    @TempDir
    Path folder;

    @Test
    void onlyTheLatestLinkInvitesAnOperatorAndOnlyOnce() throws IOException {
        try (IdentityVenue venue = new IdentityVenue(folder, "")) {
            assertThat(error(claim(venue, "none"))).isEqualTo(INVALID);
            String replaced = newToken();
            String token = newToken();
            assertThat(error(claim(venue, replaced))).isEqualTo(INVALID);

            JsonNode claimed = claim(venue, token).get("result");
            String invitation = claimed.get("token").asString();
            assertThat(claimed.get("encrypted_key").asString()).isEqualTo("c07a");
            assertThat(folder.resolve("claim-key")).doesNotExist();

            JsonNode invited =
                    venue.client().result("public/identity.get_invitation", json("'token':'%s'", invitation));
            assertThat(invited.get("username").asString()).isEqualTo("owner@example.com");
            assertThat(invited.get("role").asString()).isEqualTo("operator");
            assertThat(folder.resolve(ClaimFile.NAME)).doesNotExist();
            assertThat(error(claim(venue, token))).isEqualTo(INVALID);
            assertThat(error(claim(venue, newToken())))
                    .as("a file that has come back")
                    .isEqualTo(INVALID);
        }
    }

    @Test
    void theLinkExpiresAndEndsWhenAnOperatorIsInvited() throws IOException {
        try (IdentityVenue venue = new IdentityVenue(folder, "")) {
            String token = newToken();
            long laterMs = Duration.ofDays(4).toMillis();
            venue.nowMs.addAndGet(laterMs);
            assertThat(error(claim(venue, token))).isEqualTo(INVALID);
            venue.nowMs.addAndGet(-laterMs);

            venue.invite("customer", "trader", IdentityVenue.TRADER_ACCOUNT);
            assertThat(folder.resolve(ClaimFile.NAME)).exists();
            venue.invite("colleague", "operator", 0);
            assertThat(folder.resolve(ClaimFile.NAME)).doesNotExist();
        }
    }

    private String newToken() throws IOException {
        String link = ClaimFile.newLink("http://localhost:8080");
        Files.writeString(folder.resolve(ClaimFile.NAME), link + "\n");
        Files.writeString(folder.resolve("claim-key"), "c07a");
        return link.substring(link.indexOf('=') + 1, link.length() - 32);
    }

    private static JsonNode claim(IdentityVenue venue, String token) {
        return venue.client()
                .call("public/identity.claim_venue", json("'token':'%s','username':'owner@example.com'", token));
    }
}
