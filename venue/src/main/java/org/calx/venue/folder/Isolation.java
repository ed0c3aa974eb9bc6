package org.calx.venue.folder;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigRenderOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.ServiceProvider;
import org.calx.service.store.Store;
import org.calx.service.supervisor.Supervisor;
import org.calx.venue.Deployment;
import org.calx.venue.RegisteredService;
import org.calx.venue.VenueFolder;

/** What a {@linkplain LiveMark copy} of a venue may run. A service stays off there unless its provider says that it is safe. */
public final class Isolation {
    private Isolation() {}

    /** The services that may run from a folder. In a copy they lack the keys that lead outside. */
    public static List<RegisteredService> allowed(VenueFolder folder, List<RegisteredService> services) {
        if (!LiveMark.isCopy(folder)) {
            return services;
        }
        return services.stream()
                .filter(service -> isSafe(folder, service))
                .map(service -> new RegisteredService(
                        service.name(),
                        service.sender(),
                        service.port(),
                        service.index(),
                        without(service.settings(), provider(service).outsideKeys()),
                        service.accounts()))
                .toList();
    }

    /** The services that stay off while the folder is a copy. */
    public static List<RegisteredService> heldBack(VenueFolder folder, List<RegisteredService> services) {
        return services.stream().filter(service -> !isSafe(folder, service)).toList();
    }

    private static boolean isSafe(VenueFolder folder, RegisteredService service) {
        return provider(service).runsInCopy()
                && service.store()
                        .map(store -> LiveMark.ownsStore(folder, store)
                                || !Store.isUrl(store) && isInside(folder, Path.of(store)))
                        .orElse(true);
    }

    public static ServiceProvider provider(RegisteredService service) {
        return ServiceProvider.named(service.name()).orElseThrow();
    }

    /** The end of day for a copy, which reads no bank statements. */
    public static String withoutBank(String dayEndText) {
        return without(dayEndText, Set.of("bank"));
    }

    private static String without(String text, Set<String> keys) {
        Config config = ConfigFactory.parseString(text);
        for (String key : keys) {
            config = config.withoutPath(key);
        }
        return config.isEmpty()
                ? ""
                : config.root()
                        .render(ConfigRenderOptions.concise().setFormatted(true).setJson(false));
    }

    /** Follows symbolic links, which a copy shares with its original. */
    private static boolean isInside(VenueFolder folder, Path path) {
        return Unchecked.get(() -> Files.exists(path)
                ? path.toRealPath().startsWith(folder.path())
                : !Files.isSymbolicLink(path) && isInside(folder, path.getParent()));
    }

    /**
     * Marks a live folder before its start, so that later copies of it are known as such.
     *
     * @throws UserError if the folder is a copy that would write into its original through a link
     */
    public static void beforeStart(VenueFolder folder) {
        if (!LiveMark.isCopy(folder)) {
            LiveMark.markLive(folder);
            return;
        }
        try (Stream<Path> entries = Files.list(folder.path())) {
            entries.filter(entry -> Inventory.isWritten(entry.getFileName().toString()) && !isInside(folder, entry))
                    .findFirst()
                    .ifPresent(link -> LiveMark.refuseCopy(
                            folder,
                            "write through the link " + link + ", which you can replace with a copy of its target"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether {@code calx up} runs from this very folder. Ports do not tell, since a copy has those of its original. */
    public static boolean isUp(VenueFolder folder) {
        return Supervisor.pidFile(folder.run(), Supervisor.NAME).running().isPresent() || answers(folder);
    }

    /** A pid file no longer fits its process once the machine's clock has been set. */
    private static boolean answers(VenueFolder folder) {
        try (SocketChannel _ =
                SocketChannel.open(UnixDomainSocketAddress.of(folder.run().resolve("operate.socket")))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /** Whether the folder is a copy that does not run, so that only its original can answer at its ports. */
    public static boolean isStoppedCopy(VenueFolder folder) {
        return LiveMark.isCopy(folder)
                && !isUp(folder)
                && !Deployment.inForce(folder).localNodes(folder).isEmpty();
    }

    /** @throws UserError if the folder {@link #isStoppedCopy} */
    public static void refuseStoppedCopy(VenueFolder folder) {
        if (isStoppedCopy(folder)) {
            throw new UserError(
                    ExitCode.UNAVAILABLE,
                    "this copy of the venue is not running; start it with: calx up "
                            + VenueFolder.quoted(folder.path()));
        }
    }

    /** What the operator of a copy must know; empty for the live venue. */
    public static Optional<String> notice(VenueFolder folder) {
        return LiveMark.isCopy(folder)
                ? Optional.of("this is a COPY of the venue, cut off from banks, Kafka, chains, providers, outside"
                        + " stores, scheduled backups and the other site; " + LiveMark.remedy(folder))
                : Optional.empty();
    }
}
