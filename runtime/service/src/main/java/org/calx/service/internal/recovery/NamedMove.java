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
 * @param entry the entry of that note
 */
record NamedMove(long timeNs, LostMove.Noted noted, Optional<Run> run, Optional<EntryNote> entry) {
    private record Key(long reference, int accountId) {}

    private record Name(Run run, Optional<EntryNote> entry) {}

    /** Returns the movements among lost notes, oldest first. */
    static List<NamedMove> among(List<LostNote> notes) {
        Map<Key, Name> names = new HashMap<>();
        // A note precedes its payment, unless it had to be sent again.
        notes.reversed().forEach(note -> index(note, names));
        List<NamedMove> moves = new ArrayList<>();
        for (LostNote note : notes) {
            index(note, names);
            if (LostMove.NOTE.equals(note.word(0))) {
                LostMove.Noted noted = ApiJson.MAPPER.readValue(note.rest(1), LostMove.Noted.class);
                long reference = noted.cash().reference();
                Optional<Name> name = Optional.ofNullable(names.getOrDefault(
                        new Key(reference, noted.cash().accountId()), names.get(new Key(reference, 0))));
                moves.add(new NamedMove(note.timeNs(), noted, name.map(Name::run), name.flatMap(Name::entry)));
            }
        }
        return moves;
    }

    private static void index(LostNote note, Map<Key, Name> names) {
        for (Run run : EntryNote.read(note)) {
            for (int offset = 0; offset < run.count(); offset++) {
                names.put(new Key(run.reference() + offset, run.accountId()), new Name(run, EntryNote.of(note)));
            }
        }
    }
}
