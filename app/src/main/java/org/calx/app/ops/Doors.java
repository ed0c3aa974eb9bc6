package org.calx.app.ops;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.calx.annotation.Internal;
import org.calx.app.config.GatewaySettings;
import org.calx.app.config.HostPort;
import org.calx.gateway.auth.MasterKey;
import org.calx.gateway.auth.Peers;
import org.calx.gateway.shape.ProcessState;
import org.calx.gateway.shape.ProcessState.Report;
import org.calx.lab.local.OpsClient;
import tools.jackson.databind.JsonNode;

/** Asks the members and the other gateways of a venue at their operators' doors how they do. */
public final class Doors implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final OpsClient client = new OpsClient(PATIENCE);
    private final GatewaySettings settings;

    /** Those that the settings name; of members without a door nothing is known. */
    public Doors(GatewaySettings settings) {
        this.settings = settings;
    }

    /** How they do, all asked at once; takes little more than three seconds at most. */
    public List<ProcessState> ask() {
        List<CompletableFuture<ProcessState>> answers = new ArrayList<>();
        for (int member = 0; member < settings.members().size(); member++) {
            String name = String.valueOf(member);
            if (member < settings.memberDoors().size()) {
                HostPort door = settings.memberDoors().get(member);
                answers.add(later(() -> member(name, door)));
            } else {
                answers.add(CompletableFuture.completedFuture(ProcessState.unknown(name, true)));
            }
        }
        settings.gatewayDoors().forEach(door -> answers.add(later(() -> gateway(door))));
        return answers.stream().map(CompletableFuture::join).toList();
    }

    /** The other gateways, as this one asks them about logins. */
    @Internal
    public Peers peers(MasterKey master) {
        List<String> endpoints =
                settings.gatewayDoors().stream().map(HostPort::toString).toList();
        return new Peers(settings.sender(), master, endpoints, (at, path) -> client.post(at, path, Peers.TIMEOUT));
    }

    private static CompletableFuture<ProcessState> later(Supplier<ProcessState> question) {
        return CompletableFuture.supplyAsync(question, Thread::startVirtualThread);
    }

    private ProcessState member(String name, HostPort door) {
        return client.json(door.toString(), "/status")
                .map(status -> ProcessState.member(
                        name,
                        new Report(
                                status.path("ready").asBoolean(),
                                status.path("leads").asBoolean(),
                                status.path("commitPosition").asLong(),
                                status.path("behindBytes").asLong(),
                                status.path("lastEventSequence").asLong(),
                                0)))
                .orElse(ProcessState.unknown(name, true));
    }

    private ProcessState gateway(HostPort door) {
        return client.json(door.toString(), "/status")
                .map(Doors::gateway)
                .orElse(ProcessState.unknown(door.toString(), false));
    }

    private static ProcessState gateway(JsonNode status) {
        return ProcessState.gateway(
                status.path("http").asString(),
                status.path("ready").asBoolean(),
                status.path("lastEventSequence").asLong(),
                status.path("connections").asInt());
    }

    @Override
    public void close() {
        client.close();
    }
}
