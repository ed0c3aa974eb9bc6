package org.calx.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CoordinatorTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void badRequestsAreRejectedAndEveryProviderGetsThePooledFit() throws Exception {
        Group group = new Group(5, Optional.empty());
        try (ExecutorService threads = Executors.newCachedThreadPool();
                Coordinator coordinator =
                        new Coordinator(group.plan, new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0));
                HttpClient http = HttpClient.newHttpClient()) {
            URI url = URI.create("http://127.0.0.1:" + coordinator.port());
            String unsigned = "{\"step\":\"KEYS\",\"provider\":\"p0\",\"payload\":\"\",\"signature\":\"AA==\"}";
            for (String body : List.of("", "null", "[]", "{}", "{\"step\":9}", "x".repeat(1_000), unsigned)) {
                HttpRequest request = HttpRequest.newBuilder(url.resolve(Coordinator.PATH))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
                assertThat(http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .as(body)
                        .isIn(400, 409);
            }
            List<Future<Transcript>> joined = group.parties().stream()
                    .map(party -> threads.submit(() -> join(url, party)))
                    .toList();
            coordinator.run(PATIENCE, PATIENCE, _ -> {});
            for (Future<Transcript> each : joined) {
                assertThat(PriceModel.fit(each.get().sums(), 1).coefficients())
                        .containsExactly(group.pooled(IntStream.range(0, 5)), within(1e-6));
            }
        }
    }

    private static Transcript join(URI url, Party party) throws InterruptedException {
        try (CoordinatorClient client = new CoordinatorClient(url, PATIENCE)) {
            while (!party.transcript().isComplete()) {
                client.step(party);
            }
        }
        return party.transcript();
    }
}
