package org.calx.bench.steps;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.LongBuffer;
import java.util.List;
import java.util.Map;
import org.calx.bench.core.Stage;
import org.junit.jupiter.api.Test;

class StepStacksTest {
    @Test
    void attributesStepsToInlinedMethodsCalleesAndStubs() {
        List<String> codeMap =
                List.of("100", "110 a/A;run", "120 a/A;run a/B;inlined", "130 a/A;run", "200", "220 a/C;called");
        long[] trace = {
            0x100, 800, // a push
            0x101, 792, //
            0x110, 792, // a call from the inlined method
            0x200, 784, // a call of a stub
            0x900, 776, //
            0x205, 784, //
            0x120, 792
        };
        assertThat(new StepStacks(codeMap).count(LongBuffer.wrap(trace)))
                .isEqualTo(Map.of(";a.A.run", 3L, ";a.A.run;a.B.inlined", 1L, ";a.A.run;a.B.inlined;a.C.called", 3L));
    }

    @Test
    void aLookUpCountsForTheStageOfItsCaller() {
        String check = ";org.calx.core.trading.OrderIntake.enter;org.calx.core.risk.PreTradeRisk.checkExposure";
        assertThat(Stage.of(check + ";org.calx.core.position.Positions.find")).isEqualTo(Stage.CHECKS);
        assertThat(Stage.of("")).isEqualTo(Stage.DRIVER);
    }
}
