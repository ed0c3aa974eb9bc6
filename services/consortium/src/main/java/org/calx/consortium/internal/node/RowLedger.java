package org.calx.consortium.internal.node;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.calx.consortium.Hash;
import org.calx.consortium.Ledger;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.Outcome;
import org.calx.consortium.Recorded;
import org.calx.consortium.internal.rules.Rows;

/** Answers the queries from the rows of the state. */
abstract class RowLedger implements Ledger {
    /** Sorts after every id. */
    static final String LAST_KEY = "~";

    /** The values of these keys, in their order. */
    abstract List<Optional<String>> values(List<String> keys) throws IOException;

    /** One page of the keys between two others. */
    abstract List<String> keys(String after, String before) throws IOException;

    @Override
    public Outcome outcome(Hash entryId) throws IOException {
        return read(Rows.outcome(entryId), Outcome.class).orElse(new Outcome.Unknown("no block holds the entry yet"));
    }

    @Override
    public Map<Hash, Recorded.Title> titles(List<Hash> gpus) throws IOException {
        List<Optional<String>> values = values(gpus.stream().map(Rows::title).toList());
        Map<Hash, Recorded.Title> titles = new LinkedHashMap<>();
        for (int i = 0; i < gpus.size(); i++) {
            Hash gpu = gpus.get(i);
            values.get(i).ifPresent(json -> titles.put(gpu, LedgerJson.read(json, Recorded.Title.class)));
        }
        return titles;
    }

    @Override
    public Optional<Recorded.Lien> lien(String venue, Hash id) throws IOException {
        return read(Rows.liens(venue) + id, Recorded.Lien.class);
    }

    @Override
    public List<Hash> liens(String venue, Optional<Hash> after) throws IOException {
        String prefix = Rows.liens(venue);
        return keys(prefix + after.map(Hash::hex).orElse(""), prefix + LAST_KEY).stream()
                .map(key -> new Hash(key.substring(prefix.length())))
                .toList();
    }

    @Override
    public Optional<Recorded.Checkpoint> checkpoint(String venue) throws IOException {
        return read(Rows.checkpoint(venue), Recorded.Checkpoint.class);
    }

    @Override
    public Optional<Recorded.Fixing> fixing(String venue, String product, String date) throws IOException {
        return read(Rows.fixing(venue, product, date), Recorded.Fixing.class);
    }

    @Override
    public Recorded.Council council() throws IOException {
        return read(Rows.COUNCIL, Recorded.Council.class).orElseThrow(() -> new IOException("the node is starting"));
    }

    private <T> Optional<T> read(String key, Class<T> type) throws IOException {
        return values(List.of(key)).getFirst().map(json -> LedgerJson.read(json, type));
    }
}
