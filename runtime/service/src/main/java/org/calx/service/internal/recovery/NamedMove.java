package org.calx.service.internal.recovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.service.internal.recovery.EntryNote.Run;
import org.calx.service.method.ApiJson;

/**
 * A lost movement with what the log says of its deal.
 *
 * @param timeNs log time
 * @param noted the movement
 * @param run empty if no lost note names it
 */
record NamedMove(long timeNs, LostMove.Noted noted, Optional<Run> run) {
    private record Key(long reference, int accountId) {}

    /** Returns the movements among lost notes, oldest first. */
    static List<NamedMove> among(List<LostNote> notes) {
        Map<Key, Run> runs = new HashMap<>();
        // A note precedes its payment, unless it had to be sent again.
        notes.reversed().forEach(note -> index(note, runs));
        List<NamedMove> moves = new ArrayList<>();
        for (LostNote note : notes) {
            index(note, runs);
            if (LostMove.NOTE.equals(note.word(0))) {
                LostMove.Noted noted = ApiJson.MAPPER.readValue(note.rest(1), LostMove.Noted.class);
                long reference = noted.cash().reference();
                Run run = runs.getOrDefault(
                        new Key(reference, noted.cash().accountId()), runs.get(new Key(reference, 0)));
                moves.add(new NamedMove(note.timeNs(), noted, Optional.ofNullable(run)));
            }
        }
        return moves;
    }

    private static void index(LostNote note, Map<Key, Run> runs) {
        for (Run run : EntryNote.read(note)) {
            for (int offset = 0; offset < run.count(); offset++) {
                runs.put(new Key(run.reference() + offset, run.accountId()), run);
            }
        }
    }
}
