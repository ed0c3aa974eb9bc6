package org.calx.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WatchTest {
    private String complaint = "stands still";

    @Test
    void onlyWhatStaysWrongIsAFailure() {
        try (Watch watch = new Watch(() -> complaint)) {
            look(watch, Watch.LOOKS - 1);
            complaint = "";
            look(watch, 1);
            complaint = "stands still";
            look(watch, Watch.LOOKS - 1);
            assertThat(watch.failure()).isNotDone();
            look(watch, 1);
            assertThat(watch.failure()).isCompletedWithValue("stands still");
        }
    }

    private static void look(Watch watch, int times) {
        for (int i = 0; i < times; i++) {
            watch.look();
        }
    }
}
