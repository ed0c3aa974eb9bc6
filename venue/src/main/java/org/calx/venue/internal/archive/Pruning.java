package org.calx.venue.internal.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Deletes the chains that are no longer needed, of every timeline. If it is interrupted, the next run goes on. */
final class Pruning {
    private Pruning() {}

    /**
     * Keeps all that a restore to a time or later needs. A chain goes only once a younger one is that old, so a venue that was off
     * for long does not lose its past at the next start.
     *
     * @param oldestMs since 1970
     * @return the chains that stay
     */
    static List<Chain> run(Shelf shelf, long oldestMs) throws IOException {
        long successorMs = Chain.in(shelf, Chain.BASES).stream()
                .mapToLong(Chain::startMs)
                .filter(startMs -> startMs <= oldestMs)
                .max()
                .orElse(0);
        List<Chain> kept = new ArrayList<>();
        Set<Chain> gone = new HashSet<>();
        for (Chain chain : Chain.in(shelf, Chain.USES)) {
            if (chain.startMs() < successorMs
                    && chain.links(shelf).tailMap(oldestMs).isEmpty()) {
                shelf.delete(Chain.BASES + chain.name());
                deleteAll(shelf, chain.folder(), shelf.list(chain.folder()).keySet());
                shelf.delete(chain.folder());
                gone.add(chain);
            } else {
                kept.add(chain);
            }
        }
        if (!gone.isEmpty()) {
            deleteFilesOf(gone, shelf);
        }
        return kept;
    }

    private static void deleteFilesOf(Set<Chain> gone, Shelf shelf) throws IOException {
        Set<String> unused = new HashSet<>();
        Set<String> used = new HashSet<>();
        List<String> lists = new ArrayList<>();
        for (Map.Entry<String, Long> list : shelf.list(Chain.USES).entrySet()) {
            Optional<Chain> chain = Chain.parse(list.getKey());
            if (chain.isPresent()) {
                try (InputStream in = shelf.open(Chain.USES + list.getKey(), list.getValue())) {
                    new String(in.readAllBytes(), UTF_8)
                            .lines()
                            .filter(id -> id.matches("\\p{XDigit}+"))
                            .forEach((gone.contains(chain.get()) ? unused : used)::add);
                }
                chain.filter(gone::contains).ifPresent(_ -> lists.add(list.getKey()));
            }
        }
        unused.removeAll(used);
        deleteAll(shelf, Chain.FILES, unused);
        deleteAll(shelf, Chain.USES, lists);
    }

    private static void deleteAll(Shelf shelf, String folder, Collection<String> names) throws IOException {
        for (String name : names) {
            shelf.delete(folder + name);
        }
    }
}
