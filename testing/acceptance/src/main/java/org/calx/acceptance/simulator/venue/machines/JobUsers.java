package org.calx.acceptance.simulator.venue.machines;

import static org.calx.acceptance.simulator.venue.machines.Scene.GRID;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.grid.api.Renting.LeaseView;
import org.calx.grid.client.Archives;
import org.calx.grid.state.Digests;
import tools.jackson.databind.JsonNode;

/** Customers who run jobs, tidy up after them, and mistype a job's number. */
final class JobUsers {
    static final String VOLUME = "data";

    private static final String JOB = "'job_id': %s";

    private JobUsers() {}

    static List<Action> actions(Actions actions) {
        return List.of(
                actions.of("job", 0.5, JobUsers::runRented, "run_job", "get_upload_ticket")
                        .basic(),
                actions.of("job-on-lease", 0.6, JobUsers::runOnLease, "run_job", "submit_job", "upload_folder"),
                actions.of("training", 0.1, JobUsers::train, "run_batch"),
                actions.of(
                        "job-array",
                        0.08,
                        JobUsers::runArray,
                        "run_batch",
                        "cancel_array",
                        "set_secret",
                        "delete_secret"),
                actions.of("job-deadline", 0.15, JobUsers::runWithDeadline, "run_batch"),
                actions.of("job-cancel", 0.1, JobUsers::cancel, "cancel_job"),
                actions.of("job-tidy", 0.15, JobUsers::tidy, "delete_outputs", "delete_volume", "delete_uploads"),
                actions.of("volume-put", 0.15, VolumeUsers::put, "open_volume", "save_volume", "set_volume"),
                actions.of("job-mistype", 0.2, JobUsers::mistype, "cancel_job", "delete_outputs"));
    }

    /** The field with a job file, whose further lines are given. */
    static String file(Program program, String... lines) {
        return "'file': 'name: %s\\ncommand: %s\\n%s'"
                .formatted(program.name(), program.command(), String.join("\\n", lines));
    }

    private static String results(String volume) {
        return "outputs: [out]" + (volume == null ? "" : "\\nvolumes: {%s: %s}".formatted(volume, volume));
    }

    /** The line with which a job reads its owner's volume, if there is one. */
    private static String readVolume(Scene scene, Turn turn, Program program) {
        if (turn.read(GRID + "get_volumes", "")
                .valueStream()
                .noneMatch(each -> VOLUME.equals(each.get("name").asString()))) {
            return "";
        }
        scene.files.onReader(program);
        return "volumes: {%s: {name: %s, read_only: true}}".formatted(VOLUME, VOLUME);
    }

    /** A program that ends in the middle of an hour, well away from any lease's end. */
    private static Program program(Turn turn, long hours) {
        return Program.of(turn, "job", hours * Draws.HOUR_S - Draws.HOUR_S / 3, turn.chance(0.1) ? 1 : 0);
    }

    private static void runRented(Scene scene, Turn turn) {
        int gpus = Draws.gpus(turn);
        int workHours = 2 * Draws.hours(turn, 40);
        int hours = turn.chance(0.1) ? workHours / 2 : 2 * workHours;
        String tier = turn.chance(0.25) ? "spot" : "standard";
        String volume = turn.chance(0.5) ? VOLUME : null;
        String archive = turn.chance(0.2) ? ", 'archive': '" + uploadArchive(turn) + "'" : "";
        Program program = program(turn, workHours);
        String file = file(
                program,
                "resources: {model: %s, gpus: %s, hours: %s, tier: %s}"
                        .formatted(Draws.model(scene.world), gpus, hours, tier),
                results(volume),
                volume == null ? readVolume(scene, turn, program) : "",
                archive.isEmpty() ? "" : "folder: .");
        JsonNode plan = turn.call(GRID + "plan_job", file);
        JsonNode quote = plan.get("quote");
        if (quote == null) {
            // The job would have to wait, which only a batch can.
            return;
        }
        scene.jobs.onQuoted(turn, program.name(), gpus, hours, plan);
        scene.allow(turn, quote.get("total").decimalValue());
        long nowS = scene.nowS();
        JsonNode job = turn.call(
                GRID + "run_job",
                file + archive + ", 'request_id': '%s', 'max_price': %s",
                Draws.id(turn),
                quote.get("price"));
        scene.deals
                .of(job.get("lease_id").asLong())
                .quoted(quote.get("price").decimalValue(), quote.get("total").decimalValue());
        scene.jobs.add(new Workload(
                turn.customer(), job.get("job_id").asLong(), program, true, volume, nowS, hours * Draws.HOUR_S));
    }

    /** Runs a job that renews, with a budget that mostly covers some lost hours too, and sometimes ends it. */
    static void train(Scene scene, Turn turn) {
        int gpus = turn.random().nextInt(1, 3);
        Program program = program(turn, turn.random().nextInt(4, 12));
        BigDecimal budget = Draws.price(turn, 3, 25).multiply(BigDecimal.valueOf(gpus));
        String file = file(
                program, "resources: {model: %s, gpus: %s}".formatted(Draws.model(scene.world), gpus), results(null));
        scene.allow(turn, budget);
        long nowS = scene.nowS();
        JsonNode job =
                turn.call(GRID + "run_batch", file + ", 'request_id': '%s', 'budget': %s", Draws.id(turn), budget);
        scene.jobs.add(new Workload(turn.customer(), job.get("job_id").asLong(), program, true, null, nowS, 0));
    }

    private static void runWithDeadline(Scene scene, Turn turn) {
        int hours = turn.random().nextInt(2, 12);
        long nowS = scene.nowS();
        long dueS = nowS + (hours + turn.pick(List.of(1, 3, 20))) * Draws.HOUR_S;
        Program program = Program.of(turn, Program.RESUMING, hours * Draws.HOUR_S, 0);
        String file = file(
                program,
                "resources: {model: %s, gpus: %s, hours: %s}"
                        .formatted(Draws.model(scene.world), Draws.gpus(turn), hours),
                results(null),
                "deadline: " + Instant.ofEpochSecond(dueS),
                "deadline_policy: " + turn.pick(List.of("tuned", "learned")));
        BigDecimal maxTotal =
                turn.call(GRID + "plan_batch", file).get("max_total").decimalValue();
        scene.allow(turn, maxTotal);
        JsonNode view =
                turn.call(GRID + "run_batch", file + ", 'request_id': '%s', 'max_total': %s", Draws.id(turn), maxTotal);
        Workload job = new Workload(turn.customer(), view.get("job_id").asLong(), program, true, null, nowS, 0);
        scene.jobs.add(job);
        scene.deadlines.add(job, dueS, maxTotal);
        scene.allow(turn, BigDecimal.ZERO);
    }

    private static String uploadArchive(Turn turn) {
        String ticket = turn.call(GRID + "get_upload_ticket", "").get("ticket").asString();
        byte[] content = Draws.id(turn).getBytes(StandardCharsets.UTF_8);
        return turn.world().venue().run(() -> {
            try {
                return new Archives(turn.customer().api().with(() -> ticket), () -> {}, _ -> {}, 1)
                        .upload(new ByteArrayInputStream(content));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private static void runOnLease(Scene scene, Turn turn) {
        scene.withLease(
                turn,
                lease -> !scene.isOfJob(lease)
                        && scene.executions()
                                        .filter(run -> run.key.leaseId()
                                                        == scene.deals
                                                                .of(lease.leaseId())
                                                                .place()
                                                && run.isRunning())
                                        .mapToInt(Execution::units)
                                        .sum()
                                < lease.gpus(),
                (user, lease) -> runOn(scene, user, lease));
    }

    static void runOn(Scene scene, Turn turn, LeaseView lease) {
        boolean isEndless = turn.chance(scene.deals.of(lease.leaseId()).isOfContract() ? 0.8 : 0.4);
        Program program =
                isEndless ? Program.of(turn, "job", Program.ENDLESS_S, 0) : program(turn, Draws.hours(turn, 100));
        boolean hasFile = turn.chance(0.8);
        String volume = hasFile && !isEndless && turn.chance(0.5) ? VOLUME : null;
        String request = "'request_id': '%s', 'lease_id': %s, ".formatted(Draws.id(turn), lease.leaseId());
        String part = turn.chance(0.4)
                ? "resources: {model: %s, gpus: %s}".formatted(lease.model(), Math.ceilDiv(lease.gpus(), 2))
                : "";
        long nowS = scene.nowS();
        JsonNode job = hasFile
                ? turn.call(GRID + "run_job", request + file(program, results(volume), part))
                : turn.call(
                        GRID + "submit_job",
                        request + "'name': '%s', 'command': '%s', 'folder_sha256': '%s'",
                        program.name(),
                        program.command(),
                        uploadZip(turn));
        scene.jobs.add(new Workload(turn.customer(), job.get("job_id").asLong(), program, hasFile, volume, nowS, 0));
    }

    /** Neither the venue nor the simulated engine opens it. */
    private static String uploadZip(Turn turn) {
        String content = Draws.id(turn);
        turn.call(
                GRID + "upload_folder",
                "'sha256': '%s', 'offset': 0, 'data': '%s'",
                Digests.hex(content),
                Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_8)));
        return Digests.hex(content);
    }

    private static void runArray(Scene scene, Turn turn) {
        int hours = Draws.hours(turn, 12);
        int count = turn.random().nextInt(2, 5);
        // A short program that fails leaves time for its retries.
        Program program = turn.chance(0.4) ? Program.of(turn, "job", Draws.HOUR_S / 6, 1) : program(turn, hours);
        String batch = file(
                        program,
                        "secrets: [" + scene.secrets.store(turn, program) + "]",
                        "retries: " + turn.random().nextInt(3),
                        "resources: {model: %s, gpus: %s, hours: %s}"
                                .formatted(Draws.model(scene.world), Draws.gpus(turn), hours),
                        "image: registry.example/sweep:1",
                        "array: " + count)
                + ", 'may_wait': true";
        boolean reruns = turn.chance(0.5);
        submitArray(scene, turn, batch, count, arrayId -> {
            try {
                if (reruns
                        && scene.world
                                .today()
                                .isBefore(scene.world
                                        .setup()
                                        .firstDate()
                                        .plusDays(scene.world.setup().days() - 1L))) {
                    submitArray(scene, turn, batch + ", 'rerun_failed': " + arrayId, count, _ -> {});
                }
            } finally {
                scene.secrets.delete(program);
            }
        });
    }

    /** Submits an array, and cancels what is left of it some hours later. */
    private static void submitArray(Scene scene, Turn turn, String batch, int count, LongConsumer afterEnd) {
        BigDecimal maxTotal =
                turn.call(GRID + "plan_batch", batch).get("max_total").decimalValue();
        scene.allow(turn, maxTotal.multiply(BigDecimal.valueOf(count)));
        JsonNode first = turn.call(
                GRID + "run_batch", batch + ", 'request_id': '%s', 'max_total': %s", Draws.id(turn), maxTotal);
        long startS = scene.nowS();
        scene.world.later(Duration.ofHours(turn.pick(List.of(5, 24))), "ending an array", () -> {
            if (!scene.history.wasLost(startS)) {
                turn.call(GRID + "cancel_array", "'array_id': %s", first.get("job_id"))
                        .get("jobs")
                        .valueStream()
                        .map(job -> job.get("lease_id").asLong())
                        .filter(leaseId -> scene.history
                                .callsOn(leaseId, "extend")
                                .findAny()
                                .isEmpty())
                        .forEach(leaseId -> scene.deals.of(leaseId).quoted(null, maxTotal));
                afterEnd.accept(first.get("job_id").asLong());
            }
        });
    }

    static boolean isOpen(JsonNode job) {
        return List.of("queued", "running").contains(job.get("state").asString());
    }

    private static void withJob(Scene scene, Turn turn, Predicate<JsonNode> filter, BiConsumer<Turn, JsonNode> action) {
        scene.withFirst(
                turn,
                each -> each.any(each.read(GRID + "get_jobs", "'count': 10").get("jobs"), filter),
                action);
    }

    private static void cancel(Scene scene, Turn turn) {
        withJob(scene, turn, JobUsers::isOpen, (owner, job) -> owner.call(GRID + "cancel_job", JOB, job.get("job_id")));
    }

    private static void tidy(Scene scene, Turn turn) {
        withJob(scene, turn, job -> !isOpen(job), (owner, job) -> turn.<Runnable>pick(List.of(
                        () -> owner.call(GRID + "delete_outputs", JOB, job.get("job_id")),
                        () -> owner.call(GRID + "delete_volume", "'name': '%s'", VOLUME),
                        () -> owner.call(GRID + "delete_uploads", "")))
                .run());
    }

    private static void mistype(Scene scene, Turn turn) {
        turn.any(scene.executions()
                        .filter(run ->
                                !run.program.owner().equals(turn.customer().name()))
                        .toList())
                .ifPresent(run -> Stream.of("get_logs", "get_job", "cancel_job", "delete_outputs")
                        .forEach(method -> turn.customer().api().attempt(GRID + method, JOB, run.key.jobId())));
    }
}
