package org.calx.maker.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.calx.maker.VenueRefusal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalTest {
    @TempDir
    Path folder;

    @Test
    void theNextLifeKnowsWhatWasTradedAndGivesOtherIds() throws IOException {
        long life;
        try (Journal journal = new Journal(folder)) {
            life = journal.life();
            journal.setTraded("1Q1", "H100-C", 3);
            journal.setTraded("1Q1", "H100-C", 5);
            journal.setTraded("1T2", "H100-C", -1);
            assertThatExceptionOfType(VenueRefusal.class)
                    .isThrownBy(() -> new Journal(folder))
                    .withMessageEndingWith("lock: another maker works in this folder");
        }
        // The process ended in the middle of a line.
        Path file = folder.resolve("orders.txt");
        Files.writeString(file, "1Q1\tH100-C\t7", StandardOpenOption.APPEND);

        try (Journal journal = new Journal(folder)) {
            assertThat(journal.life()).isGreaterThan(life);
            assertThat(journal.traded("1Q1")).isEqualTo(5);
            assertThat(journal.held()).isEqualTo(Map.of("H100-C", 4L));
        }

        Files.writeString(file, "life\t\t1\n1Q1\tH100-C\tfive\n");
        assertThatExceptionOfType(VenueRefusal.class)
                .isThrownBy(() -> new Journal(folder))
                .withMessage(file + ":2: not an order, an instrument and lots");
    }

    @Test
    void oldOrdersBecomeOneLineForEachInstrument() throws IOException {
        try (Journal journal = new Journal(folder)) {
            for (int i = 0; i < 10_500; i++) {
                journal.setTraded("1Q" + i, i % 2 == 0 ? "H100-C" : "H100-P", 1);
            }
        }
        try (Journal journal = new Journal(folder)) {
            assertThat(journal.held()).isEqualTo(Map.of("H100-C", 5_250L, "H100-P", 5_250L));
            assertThat(journal.traded("1Q10499")).isEqualTo(1);
        }
        assertThat(Files.readAllLines(folder.resolve("orders.txt"))).hasSize(10_001);
    }
}
