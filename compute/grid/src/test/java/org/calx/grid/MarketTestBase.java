package org.calx.grid;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test its own market. */
abstract class MarketTestBase {
    @TempDir
    Path folder;

    Market market;

    @BeforeEach
    void open() throws IOException {
        market = new Market(folder, config());
    }

    String config() throws IOException {
        return "";
    }

    @AfterEach
    void close() {
        market.close();
    }

    void stopFor(long seconds) {
        market.work();
        market.grid.close();
        market.nowS += seconds;
        market.venue.pass(Duration.ofSeconds(seconds));
        market.restart();
    }
}
