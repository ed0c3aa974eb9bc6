package org.calx.venue.internal.status;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.service.ServiceProvider;
import org.calx.service.store.Store;
import org.calx.service.store.StoreException;
import org.calx.venue.VenueFolder;
import org.calx.venue.internal.folder.LiveMark;
import org.calx.venue.internal.folder.ServiceState;
import org.calx.venue.internal.settings.Upkeep;

/**
 * What a PostgreSQL server says of its safety and its limits. Any user may ask.
 *
 * @param standbys those that are connected
 * @param isSynchronous whether a commit waits for a standby
 * @param isDurable whether a commit waits for the disk
 * @param connections how many the venue's user may have
 */
public record DatabaseFacts(long standbys, boolean isSynchronous, boolean isDurable, long connections) {
    /** Two each for the archive, its next full copy and a backup, and the rest for queries and commands. */
    private static final int SHARED_CONNECTIONS = 9;

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final String QUERY = """
        SELECT (SELECT COUNT(*) FROM pg_stat_replication r WHERE application_name NOT IN ('pg_basebackup', 'pg_receivewal')
            AND NOT EXISTS (SELECT 1 FROM pg_replication_slots WHERE active_pid = r.pid AND slot_type = 'logical')),
          current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') NOT IN ('off', 'local'),
          current_setting('synchronous_commit') <> 'off',
          LEAST(current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
              - COALESCE(current_setting('reserved_connections', true)::int, 0),
            (SELECT NULLIF(rolconnlimit, -1) FROM pg_roles WHERE rolname = session_user),
            (SELECT NULLIF(datconnlimit, -1) FROM pg_database WHERE datname = current_database()))""";

    /**
     * Asks a server.
     *
     * @throws UserError if it cannot be reached
     */
    public static DatabaseFacts of(String url) {
        // The options come first, so that the URL's own take precedence.
        String impatient = url.replaceFirst("\\?|$", "?loginTimeout=" + TIMEOUT.toSeconds() + "&");
        return Store.askServer(
                        impatient,
                        sql -> sql.first(
                                QUERY,
                                row -> new DatabaseFacts(
                                        row.getLong(1), row.getBoolean(2), row.getBoolean(3), row.getLong(4))))
                .orElseThrow();
    }

    /** Why the server is too small for so many stores; empty if it is not. */
    public Optional<String> shortage(int stores) {
        int needed = stores + SHARED_CONNECTIONS;
        return connections >= needed
                ? Optional.empty()
                : Optional.of(
                        "PostgreSQL allows %d connections, and %d stores with their backups need %d; raise max_connections or the CONNECTION LIMIT"
                                .formatted(connections, stores, needed));
    }

    /** How the server could lose commits that it has confirmed; empty if it cannot. */
    public Optional<String> risk() {
        if (!isDurable) {
            return Optional.of(
                    "PostgreSQL confirms commits before they are stored, without synchronous replication; set synchronous_commit = on");
        }
        if (isSynchronous) {
            return Optional.empty();
        }
        return Optional.of(
                standbys == 0
                        ? "PostgreSQL shows no standby; if you add one, use synchronous replication"
                        : "PostgreSQL's standby lacks synchronous replication, so a failover loses commits; set synchronous_standby_names"
                                + " and synchronous_commit = on, or database.read-replicas = true in venue.conf if it is never promoted");
    }

    /** A standby that lags fails {@code calx status}, unless the operator has declared it a mere replica. */
    static Optional<String> problem(VenueFolder folder) {
        boolean hasReplicas = Upkeep.ofOwnSite(folder).yes("database.read-replicas", false);
        return ofVenue(folder)
                .filter(facts -> facts.standbys > 0 && !hasReplicas)
                .flatMap(facts -> facts.risk().stream())
                .findFirst();
    }

    /** The risks of servers without a standby, which do not fail {@code calx status}. */
    public static List<String> notes(VenueFolder folder) {
        try {
            return ofVenue(folder)
                    .filter(facts -> facts.standbys == 0)
                    .flatMap(facts -> facts.risk().stream())
                    .distinct()
                    .toList();
        } catch (UserError _) {
            // The other notes report a wrong venue.conf.
            return List.of();
        }
    }

    private static Stream<DatabaseFacts> ofVenue(VenueFolder folder) {
        ConfigFile file = Upkeep.ofOwnSite(folder);
        return ServiceProvider.all().stream()
                .map(provider -> new ServiceState(file, provider.name()).store())
                .filter(Store::isUrl)
                .distinct()
                .filter(_ -> !LiveMark.isCopy(folder))
                .flatMap(url -> {
                    try {
                        return Stream.of(of(url));
                    } catch (UserError | StoreException _) {
                        // Its services report a server that is down.
                        return Stream.empty();
                    }
                });
    }
}
