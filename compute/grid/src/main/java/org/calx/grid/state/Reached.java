package org.calx.grid.state;

import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The documents that a transaction can have reached: those that tables have handed out, and those to which these link in memory. */
@NullMarked
final class Reached {
    private final Set<Document> documents = new LinkedHashSet<>();
    private final Set<Document> followed = new LinkedHashSet<>();
    private final Set<Collection<? extends Document>> scans = Collections.newSetFromMap(new IdentityHashMap<>());

    void add(Document document) {
        documents.add(document);
    }

    /** Takes the links as they are now, since the transaction may remove some. */
    void addWithLinks(Document document) {
        if (followed.add(document)) {
            documents.add(document);
            links(document).forEach(documents::add);
        }
    }

    /** Adds a table's open documents, as they are when the transaction ends. */
    void addScan(Collection<? extends Document> open) {
        scans.add(open);
    }

    /** Returns the changed ones. A change can spread, as from a new lease to the one that it displaces, so its links count too. */
    Set<Document> changed(Predicate<Document> isChanged) {
        scans.forEach(documents::addAll);
        Set<Document> changed = new LinkedHashSet<>();
        List<Document> next = List.copyOf(documents);
        while (!next.isEmpty()) {
            List<Document> found = next.stream().filter(isChanged).toList();
            changed.addAll(found);
            next = found.stream()
                    .<Document>flatMap(Reached::links)
                    .filter(documents::add)
                    .toList();
        }
        return changed;
    }

    private static Stream<? extends Document> links(Document document) {
        return switch (document) {
            case Account account -> account.leases.stream();
            case Cluster cluster ->
                Stream.of(cluster.nodes.values(), cluster.leases, cluster.runningOffers)
                        .flatMap(Collection::stream);
            case Node node -> node.bookings.stream().map(booking -> booking.lease);
            case Lease lease ->
                Stream.of(
                                lease.jobs.stream(),
                                lease.offers.stream(),
                                lease.placements.stream().flatMap(placement -> Stream.ofNullable(placement.node)))
                        .flatMap(part -> part);
            default -> Stream.empty();
        };
    }
}
