package org.calx.venue.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.calx.annotation.Internal;
import org.calx.api.client.SigningKey;
import org.calx.api.internal.env.Environment;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.config.HostPort;
import org.calx.venue.Sites;
import org.calx.venue.VenueCreation;
import org.calx.venue.VenueFolder;
import org.calx.venue.folder.HostShare;
import org.calx.venue.folder.Roster;
import org.jspecify.annotations.NullMarked;

/**
 * The folder in which {@code calx init --hosts} ran. It has the roster and the operator's key, but is no host. So it exchanges settings
 * with the hosts whenever it applies some.
 */
@Internal
@NullMarked
public final class FoundingFolder {
    private static final Pattern SETTING = Pattern.compile("((keys|run)/)?[^/]+");

    private final VenueFolder folder;
    private final SharedFiles files;

    private interface Call {
        void run(HostClient host) throws IOException;
    }

    private FoundingFolder(VenueFolder folder) {
        this.folder = folder;
        files = new SharedFiles(folder);
    }

    /** Returns empty for a host's folder, and for a venue whose machines share no settings. */
    public static Optional<FoundingFolder> of(VenueFolder folder) {
        return Roster.sharesSettings(folder)
                        && Roster.Self.read(folder).isEmpty()
                        && Sites.read(folder).isEmpty()
                ? Optional.of(new FoundingFolder(folder))
                : Optional.empty();
    }

    /** Gives a new venue's folder and its machines' folders their roster. */
    public static void writeRoster(VenueFolder folder, List<HostPort> nodes) throws IOException {
        List<Roster.Host> hosts = nodes.stream()
                .map(node -> new Roster.Host(Environment.randomUuid().toString(), node.host()))
                .toList();
        Roster roster = new Roster(nodes.getFirst().port(), true, hosts);
        SigningKey key = SigningKey.generate();
        enrol(folder, roster, key);
        for (int node = 0; node < hosts.size(); node++) {
            VenueFolder machine = new VenueFolder(
                    VenueCreation.machineFolder(folder, hosts.get(node).address()));
            new Roster.Self(hosts.get(node).id(), node, false).save(machine);
            enrol(machine, roster, key);
        }
    }

    private static void enrol(VenueFolder folder, Roster roster, SigningKey key) throws IOException {
        key.save(folder.key(Roster.KEY));
        roster.save(folder);
        Roster.publishConfig(folder);
        // The files get their versions now, so that a copy made years later is not taken for a change.
        new SharedFiles(folder).scan(true);
    }

    /**
     * Takes the settings that have changed on the hosts.
     *
     * @throws UserError if no host answers, or {@code venue.conf} has changed both here and there
     */
    public void pull() {
        callHosts(host -> {
            boolean wasEdited = Files.mismatch(folder.config(), folder.path().resolve(Roster.APPLIED)) >= 0;
            byte[] before = Files.readAllBytes(folder.config());
            host.pull(files, SETTING.asMatchPredicate());
            if (wasEdited && !Arrays.equals(before, Files.readAllBytes(folder.config()))) {
                throw new UserError(
                        ExitCode.CONFLICT,
                        "venue.conf had changed on a host, and is now that version. Yours is venue.conf.unapplied; repeat your edit, and apply again");
            }
        });
    }

    /**
     * Sends the settings in force to the hosts.
     *
     * @throws UserError if no host answers
     */
    public void push() {
        callHosts(host -> {
            files.scan(false);
            host.push(files, HostShare.list(folder, false));
        });
    }

    /** A host that is down catches up from the others. */
    private void callHosts(Call call) {
        Roster roster = Roster.read(folder).orElseThrow();
        List<String> failures = new ArrayList<>();
        for (int node = 0; node < roster.hosts().size(); node++) {
            try {
                call.run(new HostClient(
                        folder, roster.link(node), roster.hosts().get(node).id()));
            } catch (IOException e) {
                failures.add(roster.link(node) + ": " + e.getMessage());
            }
        }
        if (failures.size() == roster.hosts().size()) {
            throw new UserError(
                    ExitCode.UNAVAILABLE,
                    "no host answers; run calx up on each, and apply again. " + String.join("; ", failures));
        }
    }
}
