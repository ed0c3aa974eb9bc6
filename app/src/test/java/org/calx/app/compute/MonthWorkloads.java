package org.calx.app.compute;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.calx.grid.cli.JobCommands;
import org.calx.grid.cli.Terminal;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.state.Digests;
import org.calx.provider.Disk;
import org.calx.testkit.process.Poll;
import org.calx.testkit.process.ScriptedDriver;
import tools.jackson.databind.JsonNode;

/**
 * The job {@code train}, the instance {@code box} and the model {@code llm}, on one GPU each. A container has real time, so the job takes
 * only as many steps as the story allows it through its URL.
 */
final class MonthWorkloads {
    static final int COUNT = 3;

    private static final int CHECKPOINT_STEPS = 10;
    private static final int LAST_STEP = 100;
    private static final String SECRET = "hf-month-token";
    private static final String CORPUS = "call me Ishmael";
    private static final String ANSWER = "forty-two";
    private static final long ASK_EVERY_MS = 200;

    /** Each step hashes the weights with the volume and the secret, so the result shows a step that was left out or repeated. */
    private static final String JOB = """
        name: train
        resources: {model: H100, gpus: 1}
        image: %s
        secrets: [HF_TOKEN]
        volumes: {data: {name: corpus, read_only: true}}
        outputs: [checkpoints]
        checkpoint_every: 5s
        ports: 8000
        command: |
          mkdir -p checkpoints /www/cgi-bin
          exec 3>>checkpoints/log.txt
          step=0 weights=none
          [ ! -e checkpoints/last ] || read step weights <checkpoints/last
          echo "from $step"
          echo /dev/nvidia? >/www/gpu
          cat >/www/cgi-bin/allow <<'END'
          #!/bin/sh
          touch /www/until-$QUERY_STRING
          printf 'Content-Length: 2\\r\\n\\r\\nok'
          END
          chmod +x /www/cgi-bin/allow
          httpd -p 8000 -h /www
          while [ $step -lt %d ]; do
            %s || exit 1
            echo "at $step" >&3
            limit=0
            for file in /www/until-*; do [ ! -e "$file" ] || limit=${file#*-}; done
            [ $step -lt $limit ] || { sleep 1; continue; }
            step=$((step + 1))
            weights=$(echo -n "$weights $(cat data/text) $HF_TOKEN" | sha256sum | cut -c1-64)
            [ $((step %% %d)) != 0 ] || { echo $step $weights >next && mv next checkpoints/last; }
            echo "step $step"
          done
        """;

    /** A server that has started CUDA outlives an update of the driver's files, and dies with its GPU. */
    private static final String MODEL = """
        name: llm
        resources: {model: H100, gpus: 1}
        image: %s
        ports: 8000
        command: |
          echo %s >answer
          echo /dev/nvidia? >gpu
          httpd -p 8000
          until [ "$(%s)" = 'CUDA error' ]; do sleep 1; done
          exit 1
        service: {readiness_probe: /answer}
        """;

    private final StoryCustomer team;
    private final Map<String, JsonNode> endpoints = new HashMap<>();
    private final long jobId;
    private final String notes;
    private int savedStep;

    /** Starts all three. The instance writes random notes on its disk at its first start. */
    MonthWorkloads(StoryCustomer team, String image) {
        this.team = team;
        Disk.write(
                team.home.resolve("train.yaml"),
                JOB.formatted(image, LAST_STEP, ScriptedDriver.WORK, CHECKPOINT_STEPS));
        Disk.write(team.home.resolve("llm.yaml"), MODEL.formatted(image, ANSWER, ScriptedDriver.WORK));
        Disk.write(Disk.folder(team.home.resolve("data"), "rwxr-xr-x").resolve("text"), CORPUS);
        team.shell("calx volume put corpus data");
        team.shell("echo " + SECRET + " | calx secret set HF_TOKEN");
        team.shell("calx job run train.yaml --budget 2000 --detach --yes");
        team.shell(
                "calx instance start box --image " + image + " --gpus H100:1 --disk 1 --port 8000 --budget 2000 --yes"
                        + " --command '[ -e notes ] || cat /proc/sys/kernel/random/uuid >notes; exec httpd -f -p 8000'");
        team.shell("calx model serve llm.yaml --budget 2000 --yes");
        team.call("grid.get_endpoints", Map.of())
                .forEach(each -> endpoints.put(each.get("name").asString(), each));
        jobId = endpoints.get("train").get("job_id").asLong();
        notes = await("box", "notes");
    }

    /** Lets the job write another checkpoint and get halfway to the next, and waits until the venue has the checkpoint. */
    void train() {
        savedStep += CHECKPOINT_STEPS;
        int step = savedStep + CHECKPOINT_STEPS / 2;
        allowUntil(step);
        Poll.slowlyUntil("the job takes step " + step, () -> log().contains("step " + step));
        Poll.slowlyUntil(
                "the venue has checkpoint " + savedStep, () -> checkpoint().startsWith(savedStep + " "));
    }

    private void allowUntil(int step) {
        await("train", "cgi-bin/allow?%03d".formatted(step));
    }

    private String checkpoint() {
        if (!team.call("grid.get_job", Map.of("job_id", jobId)).has("outputs")) {
            return "";
        }
        PrintStream quiet = new PrintStream(OutputStream.nullOutputStream());
        Path copy = team.home.resolve("peek");
        new JobCommands(
                        team.rpc,
                        team.rpc,
                        Poll::idleSlowly,
                        new Terminal(quiet, quiet, InputStream.nullInputStream(), false, true))
                .outputs(jobId, Optional.of(copy), false);
        return Disk.text(copy.resolve("checkpoints/last")).orElse("");
    }

    /** Checks that the job has started again from its last checkpoint, that the instance has its disk, and that the model answers. */
    void assertResumed() {
        Poll.slowlyUntil("the job starts again", () -> log().getLast().startsWith("from "));
        assertThat(log().getLast()).isEqualTo("from " + savedStep);
        assertThat(await("box", "notes")).isEqualTo(notes);
        assertThat(await("llm", "answer")).isEqualTo(ANSWER);
    }

    /** Lets the job finish, checks its result, and deletes the instance and the model. */
    void finish() {
        allowUntil(LAST_STEP);
        team.shell("calx job logs %1$d --follow; calx job download %1$d results".formatted(jobId));
        String weights = "none";
        for (int step = 0; step < LAST_STEP; step++) {
            weights = Digests.hex(weights + " " + CORPUS + " " + SECRET);
        }
        assertThat(team.home.resolve("results/checkpoints/last")).hasContent(LAST_STEP + " " + weights);
        assertThat(team.home.resolve("results/checkpoints/log.txt")).content().endsWith("at " + (LAST_STEP - 1) + "\n");
        team.shell("calx instance delete box --yes; calx model delete llm");
    }

    /** The index of a workload's GPU in its host. */
    int gpuOf(String name) {
        return Integer.parseInt(await(name, "gpu").replace("/dev/nvidia", ""));
    }

    /** Asks the model five times a second during an event, and checks that every request was answered. */
    void assertModelAnswersDuring(Runnable event) {
        List<Optional<String>> answers = new CopyOnWriteArrayList<>();
        try (ScheduledExecutorService caller = Executors.newSingleThreadScheduledExecutor()) {
            caller.scheduleWithFixedDelay(
                    () -> answers.add(get("llm", "answer")), 0, ASK_EVERY_MS, TimeUnit.MILLISECONDS);
            event.run();
        }
        assertThat(answers).containsOnly(Optional.of(ANSWER));
    }

    List<String> log() {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        new BuyerClient(team.rpc, Poll::idleSlowly).logs(jobId, false, log::writeBytes);
        return log.toString(UTF_8).lines().toList();
    }

    private String await(String name, String path) {
        StringBuilder body = new StringBuilder();
        Poll.slowlyUntil(
                name + " serves " + path,
                () -> get(name, path).map(body::append).isPresent());
        return body.toString();
    }

    /** Requests a path at the URL that a workload has had since its first start; empty after any error. */
    private Optional<String> get(String name, String path) {
        JsonNode endpoint = endpoints.get(name);
        try {
            HttpURLConnection request =
                    (HttpURLConnection) URI.create(endpoint.get("api_url").asString() + "/" + path)
                            .toURL()
                            .openConnection();
            request.setRequestProperty("Calx-Token", endpoint.get("token").asString());
            try (InputStream body = request.getInputStream()) {
                return Optional.of(new String(body.readAllBytes(), UTF_8).strip());
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
