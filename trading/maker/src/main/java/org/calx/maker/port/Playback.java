package org.calx.maker.port;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.calx.api.internal.file.StrictFiles;
import org.calx.maker.VenueRefusal;
import org.calx.maker.port.WireLine.Kind;

/**
 * Plays a recorded session against a port, without a venue and without waiting: the port hears what was heard, is called as it was, and must send what
 * was sent.
 */
public final class Playback {
    /**
     * How far it has come.
     *
     * @param heard messages that the port was told
     * @param sent messages that it has sent as they are recorded
     * @param difference the first one, with its line's number; empty for none
     */
    public record Result(long heard, long sent, String difference) {}

    /** Is shown what the port knows. */
    public interface Viewer {
        /** After the last line that is played. */
        default void onEnd(Port port) {}
    }

    private final Script script;
    private final Port port;
    private long polledNs;

    private Playback(Script script, Port port) {
        this.script = script;
        this.port = port;
    }

    /**
     * Plays up to the end or the first difference.
     *
     * @param door as it was at the recording, but for its address and secrets; nothing is connected to, and its files are left alone
     * @param lines of the session, from its beginning
     * @throws VenueRefusal if the venue has refused the port in this session
     */
    public static Result play(PortDoor door, List<String> products, Iterator<String> lines, Viewer viewer) {
        try {
            Path folder = Files.createTempDirectory("calx-playback");
            try {
                return play(door, products, new Script(lines, folder), viewer);
            } finally {
                StrictFiles.deleteTree(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Result play(PortDoor door, List<String> products, Script script, Viewer viewer) {
        try (Port port = door.open(products, script)) {
            new Playback(script, port).play(viewer);
        }
        return script.result();
    }

    private void play(Viewer viewer) {
        for (WireLine line = script.next(); line != null; line = script.next()) {
            script.setTime(line.timeNs());
            if (line.kind() != Kind.CALL || line.timeNs() != polledNs) {
                polledNs = line.timeNs();
                port.poll(polledNs);
            }
            if (line.kind() == Kind.CALL && script.next() == line) {
                call(line);
            } else if (script.next() == line) {
                script.differ(line.kind() == Kind.SENT ? "the port does not send it" : "the port does not take it in");
            }
        }
        viewer.onEnd(port);
    }

    private void call(WireLine line) {
        if (RecordedPort.CLOSE.equals(line.text())) {
            script.end();
            return;
        }
        try {
            Runnable call = RecordedPort.call(port, line.text(), polledNs);
            script.advance();
            call.run();
        } catch (IllegalArgumentException e) {
            script.differ(e.getMessage());
        }
    }
}
