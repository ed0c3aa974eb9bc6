package org.calx.venue.folder;

import com.typesafe.config.ConfigFactory;
import java.util.List;
import org.calx.service.store.Store;
import org.calx.support.s3.S3Folder;
import org.calx.venue.Deployment;
import org.calx.venue.RegisteredService;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueProcess;

/** Which parts of a venue with a {@link Roster} have a standby on the second host: those that keep nothing on the first alone. */
public final class Standbys {
    /** The keys of each copy's file. Heartbeats stay in the log, so they are slow. A copy that starts leaves the active one alone. */
    public static final String TIMING = "standby = true\nbeat = 2s\ntakeover = 8s\n";

    private Standbys() {}

    /**
     * The keys of a node's file. It shares its process with the services, and a second of their work must not cause an election. With a
     * synced log, a majority has every acknowledged command and need not wait long for the third node.
     */
    public static String nodeTiming(VenueFolder folder, Deployment deployment) {
        return Roster.sharesSettings(folder)
                ? "heartbeat-timeout = 2s\n" + (deployment.fileSyncLevel() > 0 ? "startup-timeout = 10s\n" : "")
                : "";
    }

    /** The keys of a gateway's file, if a part sends a heartbeat each second. The limit outlasts an election and that part's takeover. */
    public static String gatewayTiming(VenueFolder folder) {
        return Roster.sharesSettings(folder) ? "max-silence = 10s\n" : "";
    }

    /** How many processes run a service. */
    public static int copies(VenueFolder folder, Deployment deployment, RegisteredService service) {
        boolean sharesFiles = Isolation.provider(service).folderKeys().isEmpty()
                || ConfigFactory.parseString(service.settings()).hasPath(S3Folder.FILES);
        return Roster.sharesSettings(folder)
                        && service.store().map(Store::isUrl).orElse(true)
                        && sharesFiles
                ? deployment.serviceCopies()
                : 1;
    }

    /** The same for the index. A standby would lack the prices that contributors have pushed, and publish other fixings. */
    public static int copies(VenueFolder folder, Deployment deployment, VenueDefinition.Index index) {
        return Roster.sharesSettings(folder) && index.pushKeys().isEmpty() ? deployment.serviceCopies() : 1;
    }

    /** The same for a house maker, which keeps nothing outside the log. */
    public static int makerCopies(VenueFolder folder, Deployment deployment) {
        return Roster.sharesSettings(folder) ? deployment.serviceCopies() : 1;
    }

    /** The name of a part's process on a node's host. */
    public static String process(String part, int node) {
        return node == 0 ? part : part + "-" + node;
    }

    /** The part that a process of a service, a maker or the index runs. */
    public static String part(VenueProcess process) {
        return process.node() == 0 ? process.name() : process.name().replaceFirst("-\\d+$", "");
    }

    /** The processes that stop with the first host, since no other runs their part. */
    public static List<String> without(VenueFolder folder) {
        List<VenueProcess> all = VenueProcess.all(folder);
        return all.stream()
                .filter(process -> process.node() == 0)
                .map(VenueProcess::name)
                .filter(name -> all.stream()
                        .noneMatch(other -> other.node() > 0 && part(other).equals(name.replaceFirst("-0$", ""))))
                .toList();
    }
}
