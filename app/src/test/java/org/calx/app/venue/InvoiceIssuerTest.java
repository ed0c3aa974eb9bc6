package org.calx.app.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import org.calx.app.config.ConfigFile;
import org.calx.app.config.HostPort;
import org.calx.venue.NewVenue;
import org.calx.venue.VenueCreation;
import org.calx.venue.VenueFeature;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who issues a new venue's invoices for rent. */
class InvoiceIssuerTest {
    @Test
    void itIsTheNameThatTheVenueGetsLater(@TempDir Path temp) throws IOException {
        NewVenue choices = new NewVenue(
                new HostPort("127.0.0.1", 0),
                List.of(new HostPort("127.0.0.1", 20_000)),
                false,
                NewVenue.Hours.always(ZoneOffset.UTC),
                Optional.empty(),
                List.of(),
                0);
        new VenueCreation(choices, EnumSet.allOf(VenueFeature.class), InvoiceIssuerTest::writeMasterKey, _ -> {})
                .create(temp.resolve("venue"), Instant.parse("2027-01-15T12:00:00Z"));
        Path config = temp.resolve("venue/venue.conf");

        Files.writeString(config, "venue-name = \"Repositório\"\n", StandardOpenOption.APPEND);

        assertThat(ConfigFile.readWithAnyKeys(config).text("services.grid.invoice-issuer"))
                .isEqualTo("Repositório");
    }

    private static void writeMasterKey(Path file) {
        try {
            Files.writeString(file, "master");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
