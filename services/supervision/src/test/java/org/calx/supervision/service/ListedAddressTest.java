package org.calx.supervision.service;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.calx.supervision.service.SupervisedVenue.TRADER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The address is invented. */
class ListedAddressTest {
    @TempDir
    Path folder;

    @Test
    void anApplicantAtAListedAddressWaitsForAnOfficer() throws IOException {
        Files.writeString(folder.resolve("list.json"), """
                [{"source": "Entity List (EL)", "name": "Address 02", "addresses": [{"address": "Room 7, 12 Norda Quay"}]}]""");
        try (SupervisedVenue venue = new SupervisedVenue(folder, "onboarding = true, sanctions-lists = [list.json]")) {
            Poll.until("the list is read", () -> {
                venue.work();
                return venue.service.status(0).get("sanctionsLists").toString().startsWith("1 ");
            });
            venue.call(
                    TRADER,
                    "submit_application",
                    "application",
                    SupervisedVenue.person("Jane Doe"),
                    "address",
                    "Rm 7, 12 Norda Quay");
            assertThatThrownBy(() -> venue.approve(TRADER, SupervisedVenue.person("Jane Doe")))
                    .hasMessageContaining("must be dismissed first");
        }
    }
}
