package org.calx.app.maker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.MakerFile;
import org.calx.maker.MakerSettings;
import org.calx.maker.Picture;
import org.calx.maker.Picture.Month;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.Playback;
import org.calx.maker.port.Port;
import org.calx.maker.port.PortDoor;
import org.calx.model.Side;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx maker play}: a recorded session of the wire against the port of a venue elsewhere, without the venue. */
@Command(
        name = "play",
        description = "Play a recorded network session through a venue's connector, without contacting the venue.")
public final class PlayMakerCommand implements Callable<Integer> {
    @Parameters(paramLabel = "FILE", arity = "1..*", description = "The files of one session, starting with the first.")
    private List<Path> files;

    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The maker's configuration file.")
    private Path file;

    @Option(names = "--venue", paramLabel = "NAME", description = "The venue, if the configuration has several.")
    private String name = "";

    @Override
    public Integer call() {
        Map<String, MakerFile> all = MakerFile.readAll(file);
        MakerFile config =
                name.isEmpty() && all.size() == 1 ? all.values().iterator().next() : all.get(name);
        if (config == null) {
            throw new UserError(ExitCode.USAGE, "--venue must name one of the venues of " + file);
        }
        PortDoor door = config.port()
                .orElseThrow(() -> new UserError(ExitCode.USAGE, file + " has no venue elsewhere"))
                .door();
        for (Path each : files) {
            if (!Files.isRegularFile(each)) {
                throw new UserError(ExitCode.NOT_FOUND, "there is no file " + each);
            }
        }
        try {
            return play(door, config.settings());
        } catch (UncheckedIOException e) {
            throw new UserError(ExitCode.FAILED, "the session cannot be read as text: " + e.getMessage(), e);
        } catch (VenueRefusal e) {
            throw new UserError(ExitCode.FAILED, e.getMessage(), e);
        }
    }

    private int play(PortDoor door, MakerSettings settings) {
        List<String> known = new ArrayList<>();
        Playback.Result result;
        try (Stream<String> lines = files.stream()
                .map(PlayMakerCommand::lines)
                .reduce(Stream::concat)
                .orElseThrow()) {
            result = Playback.play(door, settings.products(), lines.iterator(), new Playback.Viewer() {
                @Override
                public void onEnd(Port port) {
                    known.addAll(known(port, settings.tactics().futures().isOn()));
                }
            });
        }
        known.forEach(System.out::println);
        System.out.println(result.heard() + " messages heard, " + result.sent() + " sent as recorded");
        if (!result.difference().isEmpty()) {
            System.out.println(result.difference());
        }
        return result.difference().isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Stream<String> lines(Path path) {
        try {
            return Files.lines(path);
        } catch (IOException e) {
            throw new UncheckedIOException(path.toString(), e);
        }
    }

    /** A line for each instrument in which something is held or rests; prices in ticks. */
    private static List<String> known(Port port, boolean quotesFutures) {
        List<String> lines = new ArrayList<>();
        for (Month month : (quotesFutures ? port.takeFutures(0) : port.take(0)).months()) {
            List<Integer> ids = new ArrayList<>(List.of(month.instrumentId()));
            month.options().forEach(option -> ids.add(option.instrumentId()));
            for (int id : ids) {
                long held = port.instrument(id).holding().lots();
                String orders = order(port, id, Side.BUY) + order(port, id, Side.SELL);
                if (held != 0 || !orders.isEmpty()) {
                    lines.add(port.instrument(id).symbol() + ": holds " + held + orders);
                }
            }
        }
        return lines;
    }

    private static String order(Port port, int instrumentId, Side side) {
        Picture.Quote quote = port.quoted(instrumentId, side);
        return quote.lots() == 0
                ? ""
                : (side == Side.BUY ? ", bids " : ", offers ") + quote.lots() + " at " + quote.priceTicks() + " ticks";
    }
}
