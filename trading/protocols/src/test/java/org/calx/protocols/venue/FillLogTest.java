package org.calx.protocols.venue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.calx.broker.venue.VenueFill;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FillLogTest {
    @Test
    void eachLotCountsOnceWhateverIsLostRepeatedOrLate(@TempDir Path folder) throws IOException {
        long seed = Long.parseLong(System.getenv().getOrDefault("CALX_SEED", "1"));
        System.out.println("CALX_SEED=" + seed);
        Random random = new Random(seed);
        FillLog log = new FillLog(folder);
        for (long id = 1; id <= 40; id++) {
            long[] sizes = random.longs(6, 1, 9).toArray();
            Map<String, Long> heard = new HashMap<>();
            for (int step = 0; step < 8; step++) {
                int index = random.nextInt(sizes.length);
                long total = Arrays.stream(sizes, 0, index + 1).sum();
                List<VenueFill> fills = random.nextInt(4) == 0
                        ? log.total(id, total, () -> BigDecimal.TWO)
                        : log.fill(id, total, sizes[index], 2_000_000, 0);
                fills.forEach(fill ->
                        assertThat(heard.put(fill.executionId(), fill.lots())).isNull());
            }
            if (id % 10 == 0) {
                log.close();
                Files.writeString(folder.resolve("fills.log"), "fill 9", StandardOpenOption.APPEND);
                log = new FillLog(folder);
            }
            log.total(id, Arrays.stream(sizes).sum(), () -> BigDecimal.TWO)
                    .forEach(fill -> heard.put(fill.executionId(), fill.lots()));
            assertThat(heard.values().stream().mapToLong(lots -> lots).sum())
                    .isEqualTo(Arrays.stream(sizes).sum());
            assertThat(log.fills(id)).hasSize(heard.size()).allMatch(fill -> fill.priceMicros() == 2_000_000);
        }
        log.close();
    }
}
