package org.calx.venue.folder;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.agrona.IoUtil;
import org.calx.annotation.Internal;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.identity.internal.ClaimFile;
import org.calx.service.history.StoreMark;
import org.calx.service.supervisor.AdminClient;
import org.calx.venue.Deployment;
import org.calx.venue.JsonFile;
import org.calx.venue.ProcessFiles;
import org.calx.venue.VenueDefinition;
import org.calx.venue.VenueFolder;
import org.jspecify.annotations.NullMarked;

/** Asks the log whether a venue is new, since a folder without a log may be a first day's copy on a new disk. */
@Internal
@NullMarked
public final class EmptyDisk {
    /** Opening a venue raises the protocol version above this one. */
    private static final int UNOPENED_PROTOCOL = 1;

    private EmptyDisk() {}

    /**
     * Checks a folder before its nodes start. A host of a roster has asked the other hosts already.
     *
     * @throws UserError if an empty venue would start in place of the real one
     */
    public static void checkBeforeStart(VenueFolder folder, Deployment deployment) {
        if (Files.exists(folder.firstNodeData()) || Roster.sharesSettings(folder)) {
            return;
        }
        List<Integer> nodes = deployment.localNodes(folder);
        boolean hasRules = ProcessFiles.hasRules(folder);
        if (nodes.size() < deployment.nodes().size()) {
            // Only these machines could apply old settings or start empty stores.
            if (!hasRules && (nodes.contains(0) || folder.hasOperatorKey())) {
                JsonFile.write(mark(folder), "the log has not yet shown that this venue is new");
            }
        } else if (hasRules
                && (folder.hasOperatorKey() || Release.running(folder).isPresent())) {
            throw new UserError(
                    ExitCode.NOT_FOUND,
                    folder.firstNodeData() + " is missing, and with it the log of this venue; restore it from a backup,"
                            + " or create a new venue with calx init");
        }
    }

    /** Returns whether a folder has no log, and no other machine to copy one from. Only the archive then knows whether it is new. */
    public static boolean wouldBeginLog(VenueFolder folder) {
        if (Files.exists(folder.firstNodeData()) || Roster.read(folder).isPresent()) {
            return false;
        }
        Deployment deployment = Deployment.inForce(folder);
        return deployment.localNodes(folder).size() == deployment.nodes().size();
    }

    /** Returns whether the log has yet to show that this folder is as old as the venue. */
    public static boolean isInDoubt(VenueFolder folder) {
        return Files.exists(mark(folder));
    }

    /** Asks this machine's node whether the venue has been opened; empty until it has read the whole log. */
    public static Optional<Boolean> isOpen(VenueFolder folder, Deployment deployment) {
        String admin = deployment
                .admin(Deployment.Admin.NODE, deployment.localNodes(folder).getFirst())
                .toString();
        boolean hasReadAll = AdminClient.status(admin)
                .filter(status -> status.path("ready").asBoolean()
                        && status.path("behindBytes").asLong() == 0)
                .isPresent();
        return AdminClient.json(admin, "/state")
                .map(state -> state.path("protocolVersion").asInt() > UNOPENED_PROTOCOL)
                .filter(isOpen -> isOpen || hasReadAll);
    }

    /** Records that the venue is new. */
    public static void confirmNew(VenueFolder folder) {
        IoUtil.deleteIfExists(mark(folder).toFile());
    }

    /** Rules out empty stores and a new operator's link, and returns what the operator has to do. */
    public static String confirmLost(VenueFolder folder, VenueDefinition venue) {
        venue.services().stream().filter(service -> service.store().isPresent()).forEach(service -> StoreMark.inVenue(
                        folder.path(), service.name())
                .write(true));
        new ClaimFile(folder.run().resolve(ClaimFile.NAME)).delete();
        return "the venue was opened before this folder first ran, so only its node runs. Bring its settings and stores back"
                + " with calx venue backup restore. If its venue.conf is current, delete " + mark(folder)
                + " and start again";
    }

    private static Path mark(VenueFolder folder) {
        return folder.run().resolve("empty-disk.json");
    }
}
