package org.calx.app.maker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.calx.app.UserError;
import org.calx.app.config.MakerFile;
import org.calx.maker.Differences;
import org.calx.maker.EmergencyLine;
import org.calx.maker.Panic;
import org.calx.maker.Picture;
import org.calx.maker.VenueDoor;
import org.calx.maker.VenueRefusal;

/** {@code calx maker panic} at venues elsewhere: at all of them at once, so that one that is silent keeps no order in the others. */
public final class PanicElsewhere {
    private final MakerFile config;
    private final Consumer<String> out;
    private final Consumer<String> errors;

    private PanicElsewhere(String name, MakerFile config, Consumer<String> out, Consumer<String> errors) {
        String start = name.isEmpty() ? "" : name + ": ";
        this.config = config;
        this.out = line -> out.accept(start + line);
        this.errors = line -> errors.accept(start + line);
    }

    /**
     * Cancels and compares.
     *
     * @param venues by their names
     * @param out takes what was done and what differs, from any thread
     * @param errors takes what could not be done
     * @return whether all orders are gone everywhere
     */
    public static boolean run(Map<String, MakerFile> venues, Consumer<String> out, Consumer<String> errors) {
        List<CompletableFuture<Boolean>> all = venues.entrySet().stream()
                .map(venue -> new PanicElsewhere(venue.getKey(), venue.getValue(), out, errors))
                .map(panic -> CompletableFuture.supplyAsync(
                        panic::run, task -> Thread.ofPlatform().start(task)))
                .toList();
        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
        return all.stream().allMatch(CompletableFuture::join);
    }

    private boolean run() {
        VenueDoor door = config.panicDoor().orElseThrow();
        try (EmergencyLine line = door.openForPanic(config.settings().products())) {
            line.cancelAll();
            out.accept("all orders are cancelled: " + door);
            compare(line);
            return true;
        } catch (VenueRefusal | UncheckedIOException e) {
            errors.accept("orders may still be there: " + door + ": " + e.getMessage());
            return false;
        }
    }

    private void compare(EmergencyLine line) {
        Picture picture = null;
        String recorded = "no recording";
        try {
            Path last = ReplayMakerCommand.recordings(config.recordings()).getLast();
            picture = Differences.lastPicture(last);
            recorded = last.getFileName().toString();
        } catch (UserError | IOException e) {
            errors.accept(e.getMessage());
        }
        try {
            Panic.Comparison found = Panic.compare(line, picture);
            found.differences().forEach(out);
            found.untold().forEach(errors);
            out.accept(found.differences().size() + " differences between " + recorded + " and the venue");
        } catch (VenueRefusal e) {
            errors.accept("nothing is compared: " + e.getMessage());
        }
    }
}
