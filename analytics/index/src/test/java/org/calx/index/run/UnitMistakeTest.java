package org.calx.index.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.calx.index.methodology.Methodology;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One provider of seven mistakes the unit of its machines: the fixing stays within 1% of what it should be. */
class UnitMistakeTest {
    private static final int[] SIZES = {1, 2, 4, 8};

    @TempDir
    private Path folder;

    /**
     * Seven providers from 1.50 to 2.10 for a GPU, of which one lists something else from a day on.
     *
     * @param other its number from 0
     * @param sizes of its machines; the others have all
     */
    private Market market(int other, Listing listing, int firstDay, int... sizes) {
        Market market = new Market();
        for (int day = 0; day < 3; day++) {
            for (int provider = 0; provider < 7; provider++) {
                double perGpu = 1.5 + provider / 10.0;
                boolean isOther = provider == other;
                for (int gpus : isOther ? sizes : SIZES) {
                    double listed = isOther && day >= firstDay ? listing.price(perGpu, gpus) : perGpu * gpus;
                    String price = String.format(java.util.Locale.ROOT, "%.2f", listed);
                    market.row(
                            day,
                            "list",
                            "p" + provider,
                            "US",
                            gpus,
                            "on-demand",
                            "USD",
                            "instance-hour",
                            price,
                            "",
                            "desk");
                }
            }
        }
        return market;
    }

    /** What a provider lists for a machine. */
    private interface Listing {
        double price(double perGpu, int gpus);
    }

    private Map<String, String[]> fixings(String name, Market market) throws IOException {
        return market.fixings(Files.createDirectories(folder.resolve(name)), Methodology.CALX_1);
    }

    private String adjusted(String name) throws IOException {
        return Files.readString(folder.resolve(name + "/out/adjusted.csv"));
    }

    private void assertHolds(int other, Listing mistake, int firstDay, int... sizes) throws IOException {
        Map<String, String[]> right = fixings("right", market(other, mistake, 3, sizes));
        Map<String, String[]> wrong = fixings("wrong", market(other, mistake, firstDay, sizes));
        for (int day = 0; day < 3; day++) {
            assertThat(Market.value(wrong, day) / Market.value(right, day)).isEqualTo(1, within(0.01));
        }
    }

    @Test
    void aSingleGpusPriceForEveryMachineIsMultiplied() throws IOException {
        assertHolds(6, (perGpu, _) -> perGpu, 0, SIZES);
        assertThat(adjusted("wrong")).contains("multiplied by 8");
    }

    @Test
    void itIsFoundWhenItBeginsLater() throws IOException {
        assertHolds(6, (perGpu, _) -> perGpu, 1, SIZES);
    }

    @Test
    void theMachinesPriceForEveryGpuIsDivided() throws IOException {
        assertHolds(6, (perGpu, gpus) -> perGpu * gpus * gpus, 0, SIZES);
    }

    /** The cheapest and the dearest of the seven, each with machines of one size only. */
    @ParameterizedTest
    @CsvSource({"0, 8", "6, 2", "6, 4"})
    void oneSizeIsMeasuredAgainstTheOthers(int other, int gpus) throws IOException {
        assertHolds(other, (perGpu, _) -> perGpu, 0, gpus);
        assertThat(adjusted("wrong")).contains("far below all peers, in line when multiplied, multiplied by " + gpus);
        assertHolds(other, (perGpu, count) -> perGpu * count * count, 0, gpus);
        assertThat(adjusted("wrong")).contains("far above all peers, in line when divided, divided by " + gpus);
    }

    /** Half of what the others ask for eight GPUs, and a third off for two, are low prices; three times as much is a high one. */
    @ParameterizedTest
    @CsvSource({"8, 0.5", "8, 3", "2, 0.67"})
    void anHonestPriceIsLeftAlone(int gpus, double share) throws IOException {
        fixings("honest", market(3, (perGpu, count) -> share * perGpu * count, 0, gpus));
        assertThat(adjusted("honest")).doesNotContain("peers").contains("price of the instance");
    }

    /** An eighth of what the others ask, for one GPU as for eight. */
    @Test
    void theSameForAGpuOfEverySizeIsNoMistakenUnit() throws IOException {
        fixings("honest", market(3, (perGpu, count) -> perGpu * count / 7, 0, SIZES));
        assertThat(adjusted("honest")).doesNotContain("peers");
    }
}
