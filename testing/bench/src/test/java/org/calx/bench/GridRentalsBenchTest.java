package org.calx.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The benchmark's calls still fit the market's methods. */
class GridRentalsBenchTest {
    @Test
    void rentalsFindRoomBesideWorkloads() {
        assertThat(new CommandLine(new GridBench()).execute("--nodes=30", "--workloads=16", "--quotes=5"))
                .isZero();
    }
}
