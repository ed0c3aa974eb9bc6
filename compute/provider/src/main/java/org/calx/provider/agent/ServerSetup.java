package org.calx.provider.agent;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.protocol.internal.Clustering;
import org.calx.provider.Check;
import org.calx.provider.Disk;
import org.calx.provider.Tools;
import org.calx.provider.internal.network.ServerAddress;
import org.jspecify.annotations.NullMarked;

/** Decides whether an agent's folder joins as one server of a cluster. */
@Internal
@NullMarked
public record ServerSetup(Tools tools, Path folder) {
    /** Whether the folder only forwards to servers. */
    public boolean isHead() {
        return Disk.exists(Head.file(folder));
    }

    /** Makes the folder that of the server at {@code ADDRESS:PORT}. */
    public void setAddress(String address) {
        ServerAddress.parse(address);
        ServerAddress own = new ServerAddress(folder);
        if (isHead() || hasJoined() && !own.node().equals(Clustering.nodeOf(address))) {
            throw new UserError(
                    ExitCode.CONFLICT, folder + " has joined as another node; give the server an empty --dir");
        }
        List<String> missing = Stream.of("ip", "bridge")
                .filter(name -> tools.find(name).isEmpty())
                .toList();
        Provider.require(List.of(Check.require(
                "private networks",
                missing.isEmpty(),
                "it lacks " + missing,
                "ip and bridge",
                "apt-get install iproute2")));
        Disk.folder(folder, "rwx------");
        Disk.write(own.file(), address);
    }

    /** Forgets the address of a join that has failed. */
    public void clearAddress() {
        if (!hasJoined()) {
            Disk.delete(new ServerAddress(folder).file());
        }
    }

    private boolean hasJoined() {
        return Disk.load(Membership.file(folder), Membership.class)
                .map(Membership::joined)
                .isPresent();
    }
}
