package org.calx.venue.folder;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.app.UserError;
import org.calx.app.config.ConfigFile;
import org.calx.cluster.MemberAddress;
import org.calx.service.ServiceProvider;
import org.calx.service.store.Store;
import org.calx.support.cold.ColdBucket;
import org.calx.support.cold.ColdFiles;
import org.calx.venue.Deployment;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;
import org.calx.venue.settings.Upkeep;

/** Names what the loss of one host would take from a venue. */
public final class LocalState {
    private LocalState() {}

    /** On several hosts, the stores and files that only one of them has. */
    public static Optional<String> problem(VenueFolder folder) {
        return hasSeveralHosts(folder) ? movable(folder, "only on the first host: ") : Optional.empty();
    }

    /** What is on this host alone but does not fail {@code calx status}, a line each. */
    public static List<String> notes(VenueFolder folder) {
        List<String> notes = new ArrayList<>();
        List<String> others = new ArrayList<>();
        if (!hasSeveralHosts(folder)) {
            try {
                movable(folder, "only on this host: ").ifPresent(notes::add);
            } catch (UserError e) {
                notes.add(e.getMessage());
            }
            others.addAll(List.of("the log", "keys"));
        } else {
            withoutStandby(folder).ifPresent(notes::add);
        }
        if (Roster.sharesSettings(folder)
                && folder.hasOperatorKey()
                && !ContainerMark.isMountedKey(folder, folder.key(VenueSender.OPERATOR.name()))) {
            others.add("the founding operator's key, so keep a copy of keys/operator.pem elsewhere");
        }
        Stream.of("statements", "prices", "index")
                .filter(name -> !Roster.sharesSettings(folder)
                        && Files.isDirectory(folder.path().resolve(name)))
                .forEach(others::add);
        if (!others.isEmpty()) {
            notes.add("only on this host, unless archived or backed up: " + String.join(", ", others));
        }
        return notes;
    }

    private static Optional<String> withoutStandby(VenueFolder folder) {
        try {
            List<String> parts = new ArrayList<>(Standbys.without(folder));
            if (Upkeep.read(folder).backups().isPresent() && !isShared(folder)) {
                parts.add("scheduled backups");
            }
            return parts.isEmpty()
                    ? Optional.empty()
                    : Optional.of("running only on the first host: " + String.join(", ", parts));
        } catch (UserError e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Whether every host can reach all that a backup needs. */
    public static boolean isShared(VenueFolder folder) {
        return Roster.sharesSettings(folder) && movable(folder, "").isEmpty();
    }

    private static boolean hasSeveralHosts(VenueFolder folder) {
        return Deployment.inForce(folder).nodes().stream()
                        .map(MemberAddress::host)
                        .distinct()
                        .count()
                > 1;
    }

    private static Optional<String> movable(VenueFolder folder, String start) {
        ConfigFile file = Upkeep.ofOwnSite(folder);
        boolean isHistoryLocal =
                ColdBucket.of(file).filter(ColdBucket::copiesAtOnce).isEmpty();
        List<String> stores = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (ServiceProvider provider : ServiceProvider.all()) {
            String section = "services." + provider.name();
            if (!file.has(section) || !file.yes(section + ".enabled", true)) {
                continue;
            }
            ServiceState state = new ServiceState(file, provider.name());
            if (!provider.migrations().isEmpty() && !Store.isUrl(state.store())) {
                stores.add(provider.name());
            }
            if (!state.usesBucket()) {
                state.bucketFolders().keySet().forEach(name -> names.add("customers' " + name));
            }
            if (isHistoryLocal
                    && provider.configKeys().contains(ColdFiles.KEY)
                    && file.yes(section + ".tiers", false)) {
                names.add("the recent history of " + provider.name());
            }
        }
        String options = (stores.isEmpty() ? "" : " --database URL") + (names.isEmpty() ? "" : " --files URL");
        if (!stores.isEmpty()) {
            names.addFirst("the stores of " + String.join(", ", stores));
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(start + String.join("; ", names) + ". See: calx venue store move --dir "
                        + VenueFolder.quoted(folder.path()) + options);
    }
}
