package org.calx.venue.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.api.internal.env.Waits;
import org.calx.api.internal.file.StrictFiles;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.internal.EventsHold;
import org.calx.service.ServiceProvider;
import org.calx.service.history.StoreMark;
import org.calx.service.store.Store;
import org.calx.service.supervisor.AdminClient;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;
import org.calx.venue.folder.LiveMark;
import org.calx.venue.folder.Roster;
import org.calx.venue.folder.ServiceState;
import org.calx.venue.folder.Standbys;
import org.calx.venue.settings.Upkeep;

/**
 * Holds the events for the stores whose services are switched off or down, and for the day runner and the Kafka export while they are down.
 * Their own holds end after seven days, and a store or topic whose next event has been pruned can never go on.
 */
@Internal
public final class IdleStores {
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final String PROCESS_PREFIX = "service-";
    private static final String DAY_RUNNER = "days";
    private static final String KAFKA = "kafka";

    private final VenueFolder folder;
    private final Predicate<VenueProcess> isReady;
    private final Consumer<String> notices;
    private List<String> reported = List.of();

    IdleStores(VenueFolder folder, Predicate<VenueProcess> isReady, Consumer<String> notices) {
        this.folder = folder;
        this.isReady = isReady;
        this.notices = notices;
    }

    /**
     * Starts watching, if this is the machine with the stores, or any host: each may supply the log of a new one. A venue that does not
     * prune by itself needs the hold too, because its operator can prune by hand.
     *
     * @return what stops it
     */
    public static Runnable start(VenueFolder folder, Consumer<String> notices) {
        if (!StrictFiles.existsUnchecked(folder.nodeData(0)) && !Roster.sharesSettings(folder)) {
            return () -> {};
        }
        IdleStores stores = new IdleStores(folder, process -> AdminClient.isReady(process.admin()), notices);
        Thread thread =
                Thread.ofPlatform().daemon().name("idle-stores").start(() -> Waits.repeat(INTERVAL, stores::check));
        return thread::interrupt;
    }

    /** The hold ends only once each service is ready, and so has renewed its own. */
    void check() {
        try {
            List<VenueProcess> processes = VenueProcess.all(folder);
            List<String> idle = ServiceProvider.all().stream()
                    .map(ServiceProvider::name)
                    .filter(service -> processes.stream()
                            .filter(process -> Standbys.part(process).equals(PROCESS_PREFIX + service))
                            .noneMatch(isReady))
                    .filter(this::hasStore)
                    .sorted()
                    .toList();
            List<String> holders =
                    Stream.concat(idle.stream(), downWithoutStore(processes)).toList();
            for (Path node : folder.allNodeData()) {
                EventsHold.set(node, holders);
            }
            report(idle.stream()
                    .filter(service ->
                            processes.stream().map(VenueProcess::name).noneMatch((PROCESS_PREFIX + service)::equals))
                    .toList());
        } catch (IOException | UncheckedIOException | UserError e) {
            if (!Thread.currentThread().isInterrupted()) {
                notices.accept("the events that stopped services need cannot be held: " + e.getMessage());
            }
        }
    }

    /** Any one of a cluster's day runners renews the hold of all. */
    private Stream<String> downWithoutStore(List<VenueProcess> processes) {
        return Stream.of(DAY_RUNNER, KAFKA).filter(name -> {
            List<VenueProcess> copies = processes.stream()
                    .filter(process -> process.name().matches("(" + PROCESS_PREFIX + ")?" + name + "(-\\d+)?"))
                    .toList();
            return !copies.isEmpty() && copies.stream().noneMatch(isReady);
        });
    }

    private boolean hasStore(String service) {
        if (!StoreMark.inVenue(folder.path(), service).hasHadStore().orElse(false)) {
            return false;
        }
        ConfigFile file = Upkeep.ofOwnSite(folder);
        String store = new ServiceState(file, service).store();
        return Store.isUrl(store) || StrictFiles.existsUnchecked(Path.of(store));
    }

    /** A service that is down fails {@code calx status}, but one that is switched off would fill the disk unnoticed. */
    private void report(List<String> switchedOff) {
        if (!switchedOff.isEmpty() && !switchedOff.equals(reported) && !LiveMark.isCopy(folder)) {
            notices.accept("no event is pruned while these services are switched off, since their stores need them: "
                    + String.join(", ", switchedOff) + "; to give one up for good, move its store away");
        }
        reported = switchedOff;
    }
}
