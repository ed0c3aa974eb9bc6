package org.calx.lab.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.calx.api.internal.file.DurableFiles;
import org.calx.cluster.ClusterNode;
import org.calx.cluster.StoppedNode;
import org.calx.gateway.auth.FileKeyStore;
import org.calx.gateway.auth.MasterKey;
import org.calx.lab.LabException;
import org.calx.lab.demo.DemoKeys;
import org.calx.lab.local.ClusterFolder;
import org.calx.lab.local.LocalCluster;
import org.calx.lab.local.Network;
import org.calx.service.PrivateFiles;
import org.calx.service.supervisor.Supervisor;
import org.calx.venue.Deployment;
import org.calx.venue.VenueFolder;
import org.calx.venue.VenueSender;

/** A demo's folder: a venue's, with the demo's own key files beside. One of an earlier release is converted, in steps that can be repeated. */
final class DemoFolder {

    private static final int MAX_NODES = 5;
    private static final String SEALED_KEYS = "api-keys.sealed";

    private final VenueFolder venue;
    private final ClusterFolder cluster;
    private final int nodes;

    private DemoFolder(Path path, int nodes) {
        venue = new VenueFolder(path);
        cluster = new ClusterFolder(venue.path());
        this.nodes = nodes;
    }

    /** @throws LabException if the folder is in use, is a venue but no demo, or has another number of nodes */
    static DemoFolder open(Path path, int nodes) throws IOException {
        DemoConf.refuseOtherVenue(path);
        PrivateFiles.createFolder(path);
        DemoFolder folder = new DemoFolder(path, nodes);
        folder.requireNodes();
        folder.refuseRunningRelease();
        Supervisor owner =
                Supervisor.acquire(folder.venue.run(), folder.venue.logs()).orElseThrow(folder::running);
        try (owner) {
            folder.convert();
        }
        return folder;
    }

    VenueFolder venue() {
        return venue;
    }

    /** Where the demo has always kept the keys of the operator, of emergencies and of manual steps. */
    static Path keysOf(Path path, int nodes) {
        return nodes == 1 ? path : new ClusterFolder(path).operatorKeys();
    }

    private void requireNodes() {
        int existing = existingNodes().orElse(nodes);
        if (existing != nodes) {
            throw new LabException(
                    LabException.Kind.CONFLICT,
                    "--dir: %s is a cluster of %d node%s; pass --nodes %d or another folder"
                            .formatted(venue.path(), existing, existing == 1 ? "" : "s", existing));
        }
    }

    private Optional<Integer> existingNodes() {
        if (VenueFolder.isVenue(venue.path())) {
            return Optional.of(Deployment.inForce(venue).nodes().size());
        }
        if (cluster.exists()) {
            try (LocalCluster released = new LocalCluster(cluster)) {
                return Optional.of(released.members().size());
            }
        }
        return Files.isDirectory(venue.path().resolve("archive")) ? Optional.of(1) : Optional.empty();
    }

    private void refuseRunningRelease() {
        boolean isInUse = Stream.concat(
                        Stream.of(venue.path()), IntStream.range(0, MAX_NODES).mapToObj(cluster::data))
                .filter(data -> Files.isDirectory(data.resolve("archive")))
                .anyMatch(StoppedNode::isInUse);
        if (isInUse) {
            throw running();
        }
    }

    private LabException running() {
        return new LabException(LabException.Kind.CONFLICT, "--dir: a venue is already running in " + venue.path());
    }

    private void convert() throws IOException {
        PrivateFiles.createFolder(venue.keys());
        // A user who starts over may have kept venue.conf for its own settings.
        if (!VenueFolder.isVenue(venue.path()) || !Files.exists(venue.key(VenueSender.OPERATOR.name()))) {
            Path keys = keysOf(venue.path(), nodes);
            DemoKeys.open(keys);
            adoptKey(keys.resolve("operator.pem"), VenueSender.OPERATOR.name());
            adoptKey(keys.resolve("emergency.pem"), VenueSender.EMERGENCY.name());
            // The key for manual steps has the index's sender, so an index that is enabled later must sign with it.
            adoptKey(keys.resolve(DemoKeys.SERVICE_FILE), VenueSender.INDEX.name());
            if (nodes == 1) {
                convertNode();
            } else {
                convertCluster();
            }
        }
    }

    private void convertNode() throws IOException {
        if (Files.isDirectory(venue.path().resolve("archive"))) {
            ClusterNode.removeRemains(venue.path());
            moveFixSessions();
            // The archive goes last: while it is here, the conversion is not finished.
            for (String name : List.of("cluster", "driver-folder", "lock", "archive")) {
                move(venue.path().resolve(name), venue.nodeData(0).resolve(name));
            }
        }
    }

    private void moveFixSessions() throws IOException {
        Path sessions = venue.path().resolve("fix");
        Path moving = venue.path().resolve("fix.moving");
        if (!Files.exists(moving) && !Files.exists(sessions.resolve("gateway-0"))) {
            move(sessions, moving);
        }
        move(moving, sessions.resolve("gateway-0"));
    }

    private void convertCluster() throws IOException {
        for (int node = 0; node < nodes; node++) {
            if (Files.isDirectory(cluster.data(node))) {
                ClusterNode.removeRemains(cluster.data(node));
                move(cluster.data(node), venue.nodeData(node));
            }
        }
        moveFixSessions();
        move(venue.path().resolve("master.key"), venue.masterKey());
        move(venue.path().resolve("keys.sealed"), venue.keys().resolve(SEALED_KEYS));
    }

    /** Call it once {@code venue.conf} is written. A cluster keeps the two files by which other programs reach it. */
    void publishAddresses(Deployment deployment) throws IOException {
        if (nodes > 1) {
            List<String> members = deployment.nodes().stream()
                    .map(node -> '"' + node.host() + ":" + node.basePort() + '"')
                    .toList();
            Files.writeString(venue.path().resolve("members.conf"), "members = " + members + "\n");
            cluster.writeEmergency(Network.LOOPBACK);
            try (var released = Files.newDirectoryStream(venue.path(), "{member-?,gateway-?,market}.conf")) {
                for (Path file : released) {
                    Files.delete(file);
                }
            }
        }
    }

    /** Gives the venue a key that the demo has made elsewhere, unless it has one of that name. */
    void adoptKey(Path file, String name) throws IOException {
        if (Files.exists(file) && !Files.exists(venue.key(name))) {
            Path partial = venue.keys().resolve(name + ".new");
            Files.copy(file, partial, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            DurableFiles.publishNew(partial, venue.key(name));
        }
    }

    /** Lets the gateways know the secrets of API keys. */
    void storeSecrets(Map<String, String> secrets) {
        FileKeyStore store =
                FileKeyStore.open(venue.keys().resolve(SEALED_KEYS), MasterKey.readOrCreate(venue.masterKey()));
        secrets.forEach((keyId, secret) -> {
            if (!store.secret(keyId).equals(Optional.of(secret))) {
                store.put(keyId, secret);
            }
        });
    }

    private static void move(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            Files.createDirectories(to.getParent());
            DurableFiles.move(from, to);
        }
    }
}
