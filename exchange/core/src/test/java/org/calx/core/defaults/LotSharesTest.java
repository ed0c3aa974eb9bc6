package org.calx.core.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.calx.core.clearing.Transfers.Holder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LotSharesTest {
    /** Long at a limit of 100: gains of 6, 8, 3, 5.9, 0.1 and 0 %. */
    private static final List<Holder> HOLDERS = List.of(
            new Holder(1, 10, 940),
            new Holder(2, 20, 1_840),
            new Holder(3, 10, 970),
            new Holder(4, 10, 941),
            new Holder(5, 10, 999),
            new Holder(6, 10, 1_000));

    @ParameterizedTest
    @CsvSource({
        "0, 0 0 0 0 0 0",
        "10, 3 7 0 0 0 0",
        "30, 10 20 0 0 0 0",
        "35, 10 20 3 2 0 0",
        "54, 10 20 10 10 4 0",
        "70, 10 20 10 10 10 0"
    })
    void aTierIsUsedUpBeforeTheNextAndNobodyWithoutAGainIsReduced(long lots, String taken) {
        assertThat(LotShares.ofWinners(lots, HOLDERS, 100, _ -> false))
                .containsExactly(Arrays.stream(taken.split(" "))
                        .mapToLong(Long::parseLong)
                        .toArray());
    }

    /** Accounts 1 and 3 hedge: the first has gained 6 %, the other too little to be reached at all. */
    @ParameterizedTest
    @CsvSource({"20, 0 20 0 0 0 0", "40, 0 20 0 10 10 0", "44, 4 20 0 10 10 0", "70, 10 20 0 10 10 0"})
    void hedgersComeAfterAllOthersAndOnlyWithALargeGain(long lots, String taken) {
        assertThat(LotShares.ofWinners(lots, HOLDERS, 100, account -> account == 1 || account == 3))
                .containsExactly(Arrays.stream(taken.split(" "))
                        .mapToLong(Long::parseLong)
                        .toArray());
    }

    @Test
    void oddLotsGoByLargestRemainderThenByAccount() {
        assertThat(LotShares.proRata(5, new long[] {1, 3, 0, 3, 5})).containsExactly(1, 1, 0, 1, 2);
        assertThat(LotShares.proRata(2, new long[] {4, 4, 4})).containsExactly(1, 1, 0);
    }
}
