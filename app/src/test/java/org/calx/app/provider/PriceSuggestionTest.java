package org.calx.app.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.calx.app.UserError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PriceSuggestionTest {
    @TempDir
    Path folder;

    @Test
    void itShowsOnlyPricesThatTheRoundHas() throws IOException {
        Path file = Files.writeString(folder.resolve("model.json"), """
                {"from": "2026-03-01", "until": "2026-03-31", "contributors": ["a", "b", "c"],
                 "prices": [{"model": "B200", "sold": false, "perGpuHour": 4.567}]}
                """);

        assertThat(PriceSuggestion.describe(file, "b200")).contains("4.57 USD", "3 providers", "do not sell it yet");
        assertThatThrownBy(() -> PriceSuggestion.describe(file, "B300")).hasMessageContaining("has prices of B200");
        assertThatThrownBy(() -> PriceSuggestion.describe(folder.resolve("modle.json"), "B200"))
                .isInstanceOf(UserError.class)
                .hasMessageContaining("no such file");
        for (String other : List.of("", "[1]", "{", "{\"prices\": [{\"model\": 1}]}")) {
            Files.writeString(file, other);
            assertThatThrownBy(() -> PriceSuggestion.describe(file, "B200")).hasMessageContaining("federation join");
        }
    }
}
