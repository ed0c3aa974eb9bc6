package org.calx.protocols.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.calx.app.config.ConfigFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FixVenuesTest {
    @ParameterizedTest
    @CsvSource({"'', '', USD", "currency = CNY, '', CNY", "currency = CNY, currency = EUR, EUR"})
    void asksForCollateralInTheVenuesCurrencyOrElseTheBrokers(
            String brokerKey, String venueKey, String expected, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("broker.conf"),
                brokerKey + "\nv { address = \"127.0.0.1:1\", sender = B, target = V\n" + venueKey + " }");

        FixVenue venue = (FixVenue) new FixVenues().create(ConfigFile.readWithAnyKeys(file), "v", folder);

        assertThat(venue.settings.currency()).isEqualTo(expected);
    }
}
