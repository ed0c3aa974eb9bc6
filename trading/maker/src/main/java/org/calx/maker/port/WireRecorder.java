package org.calx.maker.port;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.WireLine.Kind;

/** Writes down what goes between a port and its venue, for a {@link Playback}. If the files fail the recording ends, and the maker does not. */
public final class WireRecorder implements Tap {
    /** Where sessions are kept. @param mostBytes of all of them together */
    public record Shelf(Path folder, long mostBytes) {}

    private final Shelf shelf;
    private final Consumer<String> told;
    private long nowNs = System.nanoTime();
    private final long epochNs = ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - nowNs;
    private WireFiles files;
    private Supplier<String> call;

    private WireRecorder(Shelf shelf, Consumer<String> told) {
        this.shelf = shelf;
        this.told = told;
        try {
            files = new WireFiles(shelf.folder(), shelf.mostBytes());
        } catch (IOException e) {
            throw new VenueRefusal("the wire cannot be recorded in " + shelf.folder() + ": " + e, e);
        }
    }

    /**
     * A port whose session is recorded; it is polled by {@link System#nanoTime}.
     *
     * @param told takes a line for people if the recording ends early
     * @throws VenueRefusal if the recording cannot be begun
     */
    public static Port open(PortDoor door, List<String> products, Shelf shelf, Consumer<String> told) {
        WireRecorder recorder = new WireRecorder(shelf, told);
        try {
            recorder.write("# " + WireLine.written(door + ", " + String.join(" ", products)));
            recorder.add(Kind.KEPT, Script.REVISION);
            return new RecordedPort(door.open(products, recorder), recorder);
        } catch (RuntimeException e) {
            recorder.close();
            throw e;
        }
    }

    long nowNs() {
        return nowNs;
    }

    void setTime(long newNowNs) {
        nowNs = newNowNs;
    }

    /** Does what was called for. Most calls send nothing; those that do are written before their first message. */
    <T> T call(Supplier<String> words, Supplier<T> work) {
        call = words;
        try {
            return work.get();
        } finally {
            call = null;
        }
    }

    /** Writes the present call even if it has sent nothing, because later polls send for it. */
    void keepCall() {
        if (call != null) {
            write(new WireLine(epochNs + nowNs, Kind.CALL, call.get()).toString());
            call = null;
        }
    }

    @Override
    public long keep(String name, long value) {
        add(Kind.KEPT, name + " " + value);
        return value;
    }

    @Override
    public Link connect(Protocol protocol, Supplier<Link> real) {
        return new Tapped(protocol, real.get());
    }

    private void add(Kind kind, String text) {
        keepCall();
        write(new WireLine(epochNs + nowNs, kind, text).toString());
    }

    private void write(String line) {
        try {
            if (files != null) {
                files.add(line);
            }
        } catch (IOException e) {
            fail(e);
            close();
        }
    }

    private void fail(IOException e) {
        told.accept("the wire is not recorded any more in " + shelf.folder() + ": " + e);
    }

    void close() {
        try (WireFiles _ = files) {
            files = null;
        } catch (IOException e) {
            fail(e);
        }
    }

    private final class Tapped implements Link {
        private final Protocol protocol;
        private final Link link;
        private boolean hasEnded;

        private Tapped(Protocol protocol, Link link) {
            this.protocol = protocol;
            this.link = link;
        }

        @Override
        public Told poll() {
            Told next = link.poll();
            if (next != null) {
                switch (next.news()) {
                    case OPENED -> add(Kind.OPENED, "");
                    case HEARD -> add(Kind.HEARD, protocol.withoutSecrets(next.text()));
                    case LOST -> end(next.text());
                }
            }
            return next;
        }

        @Override
        public void send(String message) {
            link.send(message);
            add(Kind.SENT, protocol.withoutSecrets(message));
        }

        @Override
        public void close() {
            link.close();
            end("closed by the port");
        }

        @Override
        public void abort() {
            link.abort();
            end("given up by the port");
        }

        private void end(String why) {
            if (!hasEnded) {
                hasEnded = true;
                add(Kind.LOST, why);
            }
        }
    }
}
