package org.calx.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Map;
import org.calx.model.SenderRole;
import org.calx.service.Connection;
import org.calx.service.Service;
import org.calx.service.ServiceRuntime;
import org.calx.service.Standby;
import org.calx.testkit.venue.SmallVenue;
import org.calx.view.Detail;
import org.junit.jupiter.api.Test;

class AbsentBrokerTest extends SmallVenue {
    private static final int SENDER = 9;

    @Test
    void aBrokerThatDoesNotAnswerIsAProblem() throws IOException {
        done(operator.registerSender(SENDER, SenderRole.SERVICE, 0));
        Standby.Timing timing = Standby.Timing.of(Duration.ofSeconds(1), Duration.ofMinutes(1), false);
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServiceRuntime runtime = new ServiceRuntime(
                        Connection.of(exchange, exchange::feed), SENDER, null, timing, Detail.LISTINGS)) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            Service export =
                    EventExport.create(runtime, new TopicSettings("events", Map.of("bootstrap.servers", address)));

            export.doWork(0);
            export.doWork(Duration.ofSeconds(1).toNanos());
            assertThat(export.problems()).isEmpty();

            export.doWork(Duration.ofSeconds(10).toNanos());
            assertThat(export.problems()).singleElement().matches(problem -> problem.text()
                    .contains(address));
        }
    }
}
