package org.calx.venue.backup.restore;

import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.service.ServiceHost;
import org.calx.service.ServiceProvider;
import org.calx.service.StoredProblems;
import org.calx.service.history.StoreMark;
import org.calx.service.recovery.Recovery;
import org.calx.service.store.Store;
import org.calx.venue.RegisteredService;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.Isolation;
import org.calx.venue.folder.Roster;

/** Finds the services of a venue that have had a store and would now get an empty one. */
public final class LostStores {
    private static final String PROCESS_PREFIX = "service-";

    private final VenueFolder folder;

    /** For the venue in this folder. */
    public LostStores(VenueFolder folder) {
        this.folder = folder;
    }

    /** Gives a service its {@link StoreMark} if it has none. Call it before the service's configuration is written. */
    public void ensureMark(RegisteredService service) {
        StoreMark mark = mark(service.name());
        if (service.store().isPresent() && mark.hasHadStore().isEmpty()) {
            mark.write(hasHadStore(service.name()));
        }
    }

    /**
     * Checks the store that a service is to use.
     *
     * @throws UserError if the service has had a store, and this one is empty, is another venue's or cannot be read
     */
    public void check(RegisteredService service) {
        service.store().ifPresent(location -> check(service.name(), location));
    }

    private void check(String service, String location) {
        if (!(isShared(location) ? mark(service).hasHadStore().orElse(false) : hasHadStore(service))) {
            return;
        }
        if (!Store.holdsData(location, service)) {
            throw mark(service).lost(location);
        }
        mark(service).requireOwn(location);
    }

    /**
     * Checks the services of a definition before it is applied, and changes nothing.
     *
     * @param emptied the services that are to go on without their data
     * @throws UserError if one of those has data or no store, or another has lost its store
     */
    public void checkBeforeApply(List<RegisteredService> services, List<String> emptied) {
        emptied.forEach(name -> requireEmpty(services, name));
        for (RegisteredService service : Isolation.allowed(folder, services)) {
            Optional<String> location = service.store();
            try {
                if (!emptied.contains(service.name())) {
                    check(service);
                }
            } catch (UserError e) {
                // A database server that is down must not hold up a change of margin or limits.
                boolean isDown = e.exitCode() == ExitCode.UNAVAILABLE
                        && location.filter(Store::isUrl).isPresent();
                if (!isDown || !location.equals(locationInForce(service.name()))) {
                    throw e;
                }
            }
        }
    }

    private String location(List<RegisteredService> services, String name, String option) {
        String location = services.stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .flatMap(RegisteredService::store)
                .orElseThrow(() -> new UserError(
                        ExitCode.USAGE, option + ": " + name + " is not an enabled service with a store"));
        if (!runsServices() && !isShared(location)) {
            throw new UserError(
                    ExitCode.USAGE,
                    option + ": the services do not run from this folder; give --dir the first machine's");
        }
        return location;
    }

    private void requireEmpty(List<RegisteredService> services, String name) {
        String location = location(services, name, "--empty-store");
        if (Store.holdsData(location, name)) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "--empty-store: %s holds data of %s; move it away, or name another store"
                            .formatted(Store.withoutCredentials(location), name));
        }
        if (Store.isMissingFile(location) && !Store.isMissingFile(location + "-wal")) {
            throw new UserError(
                    ExitCode.CONFLICT,
                    "--empty-store: " + location + "-wal holds the lost store's last commits; move it away");
        }
    }

    /**
     * Lets a service go on from the last event that its store and the log have in common, however much the log has lost. The consent
     * lapses when the store takes another event. It also ends the problem that reports an earlier rewind.
     *
     * @param isDryRun whether to only check
     * @throws UserError if the service has no store with data here
     */
    public void allowRewind(List<RegisteredService> services, String name, boolean isDryRun) {
        String location = location(services, name, "--rewind-store");
        if (!Store.holdsData(location, name)) {
            throw new UserError(ExitCode.CONFLICT, "--rewind-store: the store of " + name + " is empty");
        }
        if (!isDryRun) {
            try (Store store = Store.at(location, name)) {
                ServiceHost.migrate(ServiceProvider.named(name).orElseThrow(), store);
                store.transact(sql -> {
                    StoredProblems.resolve(sql, StoreMark.REWIND_SUBJECT);
                    StoredProblems.resolve(sql, StoreMark.LOST_COMMITS_SUBJECT);
                    Recovery.bookPayments(sql);
                    return sql.update("UPDATE calx_cursor SET rewind_event = last_event");
                });
            }
        }
    }

    /** Lets a service start on an empty store once. */
    public void allowEmpty(String service) {
        mark(service).write(false);
    }

    /**
     * What is wrong with the store of a process, if it is a service.
     *
     * @param isReady a service that works has its store open, so only the file's presence is checked
     */
    public Optional<String> problem(String process, boolean isReady) {
        try {
            if (process.startsWith(PROCESS_PREFIX)) {
                String service = process.substring(PROCESS_PREFIX.length());
                locationInForce(service)
                        .filter(location -> !isReady || Store.isMissingFile(location))
                        .ifPresent(location -> check(service, location));
            }
            return Optional.empty();
        } catch (UserError e) {
            return Optional.of(process + ": " + e.getMessage());
        }
    }

    /** Earlier releases wrote no mark, but left the configuration of each service that they ran. */
    private boolean hasHadStore(String service) {
        return runsServices()
                && mark(service).hasHadStore().orElseGet(() -> locationInForce(service)
                        .isPresent());
    }

    /** Services run beside the first node. The folders of other machines and of a remote operator have no stores. */
    private boolean runsServices() {
        return Files.exists(folder.nodeData(0));
    }

    /** Every host of a grown venue reaches such a store, and has its mark. */
    private boolean isShared(String location) {
        return Store.isUrl(location) && Roster.sharesSettings(folder);
    }

    private Optional<String> locationInForce(String service) {
        return Optional.of(folder.runConfig(PROCESS_PREFIX + service))
                .filter(Files::exists)
                .map(ConfigFile::readWithAnyKeys)
                .filter(file -> file.has("store"))
                .map(file -> file.text("store"));
    }

    private StoreMark mark(String service) {
        return StoreMark.inVenue(folder.path(), service);
    }
}
