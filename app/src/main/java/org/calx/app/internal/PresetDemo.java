package org.calx.app.internal;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.IoUtil;
import org.calx.app.Ending;
import org.calx.app.ExitCode;
import org.calx.app.InProcess;
import org.calx.app.UserError;
import org.calx.index.input.InputException;
import org.calx.index.internal.power.DayEvidence;
import org.calx.index.venue.IndexValue;
import org.calx.index.venue.ZoneValues;
import org.calx.venue.Preset;
import org.calx.venue.VenueFile;
import org.calx.venue.VenueFolder;
import org.calx.venue.internal.fixing.SourceKeys;

/**
 * {@code calx demo --preset}: runs {@code calx init --preset} and {@code calx up}, and rehearses a month on that venue.
 *
 * @param powerPrices of the preset's zone, whose days are rehearsed; generated if there are none
 * @param calx runs a command line
 */
public record PresetDemo(
        String presetName,
        Path folder,
        int port,
        Optional<Path> powerPrices,
        Duration dayLength,
        long seed,
        ToIntFunction<String[]> calx) {
    private static final LocalDate FIRST = LocalDate.of(2026, 1, 26);
    private static final LocalDate LAST = LocalDate.of(2026, 2, 25);
    private static final Pattern LISTENING = Pattern.compile("listening (\\S+)\n");

    /** Runs until it is interrupted, or for this long. @return the exit code */
    public int run(Optional<Duration> length) throws IOException {
        Preset preset = Preset.named(presetName);
        if (VenueFolder.isVenue(folder)) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    folder
                            + " holds an earlier rehearsal; remove it, choose another --dir, or look at it with calx up");
        }
        List<LocalDate> days = days(preset);
        int code = create(preset, days.getFirst(), days.getLast());
        if (code != ExitCode.OK) {
            return code;
        }
        CountDownLatch stop = new CountDownLatch(1);
        length.ifPresent(time -> CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS)
                .execute(stop::countDown));
        CompletableFuture<String> url = new CompletableFuture<>();
        Ending ending = Ending.on(stop::countDown);
        InProcess up = InProcess.start(
                "calx-up", urlOf(url), System.err, () -> calx.applyAsInt(new String[] {"up", folder.toString()}));
        up.exit().thenRun(() -> {
            url.cancel(false);
            stop.countDown();
        });
        try (RehearsalVenue venue = new RehearsalVenue(folder, url.join(), calx, stop)) {
            rehearse(preset, venue, url.join(), days);
        } catch (CancellationException _) {
            // It was asked to stop, or the venue has ended and said why.
        } finally {
            up.stop();
            code = up.exit().join();
            ending.close();
        }
        return code;
    }

    /** The first and the last day. The first day of a file gives the opening prices. */
    private List<LocalDate> days(Preset preset) {
        if (powerPrices.isEmpty()) {
            return List.of(FIRST, LAST);
        }
        try {
            DayEvidence evidence = new DayEvidence(preset.powerZone().time());
            List<LocalDate> days = ZoneValues.of(
                            preset.powerZone(),
                            _ -> preset.powerSource(),
                            List.of(powerPrices.get()),
                            List.of(),
                            evidence,
                            _ -> {})
                    .stream()
                    .filter(value -> value.index().equals(preset.powerZone().baseIndex()))
                    .map(IndexValue::date)
                    .toList();
            if (days.size() < 2 || !days.getFirst().plusDays(days.size() - 1L).equals(days.getLast())) {
                throw new InputException("a rehearsal needs the power prices of two or more whole days without a gap");
            }
            evidence.doubt(days.getFirst()).ifPresent(doubt -> {
                throw new InputException(
                        SourceKeys.withKeys(doubt, preset.powerZone().code()) + " in a preset file");
            });
            return List.of(days.get(1), days.getLast());
        } catch (InputException e) {
            throw new UserError(ExitCode.USAGE, "--prices: " + e.getMessage(), e);
        }
    }

    private int create(Preset preset, LocalDate first, LocalDate last) throws IOException {
        Path scratch = Files.createTempDirectory("calx-demo");
        try {
            LocalDate from = first.minusDays(1).withDayOfMonth(1);
            String[] arguments = {
                "init",
                folder.toString(),
                "--preset",
                presetName,
                // The rehearsal trades one month, and its days last only seconds.
                "--contracts=short",
                "--without=options",
                "--http",
                Integer.toString(port),
                "--start",
                first.atStartOfDay(preset.timeZone()).plusHours(6).toInstant().toString(),
                "--prices",
                RehearsalPrices.gpus(scratch, preset, from, last, seed).toString(),
                "--prices",
                (powerPrices.isPresent() ? powerPrices.get() : RehearsalPrices.power(scratch, preset, from, last, seed))
                        .toString()
            };
            return InProcess.start(
                            "calx-init", new ByteArrayOutputStream(), System.err, () -> calx.applyAsInt(arguments))
                    .exit()
                    .join();
        } finally {
            IoUtil.delete(scratch.toFile(), true);
        }
    }

    private static ByteArrayOutputStream urlOf(CompletableFuture<String> url) {
        return new ByteArrayOutputStream() {
            @Override
            public void flush() {
                Matcher line = LISTENING.matcher(toString(StandardCharsets.UTF_8));
                if (line.find()) {
                    url.complete(line.group(1));
                }
            }
        };
    }

    private void rehearse(Preset preset, RehearsalVenue venue, String url, List<LocalDate> days) {
        System.out.println("listening " + url);
        System.out.println("Rehearsing " + days.getFirst() + " to " + days.getLast() + " in " + folder
                + ". Customers and machines are simulated, and "
                + (powerPrices.isPresent() ? "the GPU prices are" : "all prices are") + " generated.");
        RehearsalVenue.Customer guest = venue.open("guest", preset.currency());
        System.out.println("Your API key: " + guest.clientId() + " " + guest.secret());
        System.out.println(
                "This link signs you in with it: " + url + "/#key=" + guest.clientId() + ":" + guest.secret());
        Rehearsal rehearsal = new Rehearsal(
                venue,
                preset,
                VenueFile.read(VenueFolder.of(folder)).calendar().markets().get("COMPUTE"),
                System.out::println);
        rehearsal.run(days.getFirst(), days.getLast(), dayLength);
        System.out.println("The rehearsal has ended. The next session is open until you press Ctrl-C.");
        while (true) {
            rehearsal.idle(Duration.ofHours(1));
        }
    }
}
