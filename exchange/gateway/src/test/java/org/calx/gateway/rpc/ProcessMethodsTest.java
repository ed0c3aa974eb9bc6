package org.calx.gateway.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.calx.gateway.shape.ProcessState;
import org.calx.gateway.shape.ProcessState.Report;
import org.junit.jupiter.api.Test;

class ProcessMethodsTest {
    @Test
    void eachIsMeasuredAgainstTheOneThatHasComeFurthestAndSilenceIsUnknown() {
        List<ProcessState> processes = List.of(
                ProcessState.member("0", new Report(true, true, 1_000, 10, 500, 0)),
                ProcessState.member("1", new Report(false, false, 700, 0, 400, 0)),
                ProcessState.unknown("2", true),
                ProcessState.gateway("127.0.0.1:80", true, 488, 3));
        assertThat(ProcessMethods.shape(processes).toString())
                .isEqualTo("[{\"name\":\"0\",\"kind\":\"member\",\"state\":\"leads\",\"behind_bytes\":10},"
                        + "{\"name\":\"1\",\"kind\":\"member\",\"state\":\"not_ready\",\"behind_bytes\":300},"
                        + "{\"name\":\"2\",\"kind\":\"member\",\"state\":\"unknown\"},"
                        + "{\"name\":\"127.0.0.1:80\",\"kind\":\"gateway\",\"state\":\"ready\",\"connections\":3,"
                        + "\"behind_events\":12}]");
        assertThat(ProcessMethods.shape(processes.subList(2, 4)).toString()).contains("\"behind_events\":null");
    }
}
