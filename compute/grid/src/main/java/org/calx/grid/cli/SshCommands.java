package org.calx.grid.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.annotation.Internal;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.api.RankLogins;
import org.calx.grid.api.Tasks.OpenJobSsh;
import org.calx.grid.api.Tasks.OpenSsh;
import org.calx.grid.api.Tasks.Ticket;
import org.calx.grid.api.internal.Publishing.RelayInfo;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.grid.client.Tunnel;
import org.calx.grid.protocol.internal.RelayDialer;
import org.calx.grid.protocol.internal.RelayProtocol;
import org.calx.grid.protocol.internal.RelayStream;
import org.calx.service.method.NoParams;

/**
 * Lets stock OpenSSH reach a lease. The venue vouches for the other end, and a lease's host key is new, so none is checked.
 *
 * @param identity the private key's file, beside which the public one has {@code .pub} added
 * @param proxy the command that runs {@link #connect} for this lease and key
 */
public record SshCommands(long leaseId, Path identity, List<String> proxy) {

    /** The given key, or else the first of the user's usual ones. @throws UserError if there is none */
    public static Path identity(Optional<Path> given) {
        Path folder = Path.of(System.getProperty("user.home"), ".ssh");
        return given.map(Stream::of)
                .orElseGet(() -> Stream.of("id_ed25519", "id_ecdsa", "id_rsa").map(folder::resolve))
                .filter(key -> Files.isRegularFile(Path.of(key + ".pub")))
                .map(Path::toAbsolutePath)
                .findFirst()
                .orElseThrow(() -> new UserError(
                        ExitCode.NOT_FOUND,
                        given.map(key -> "there is no file " + key + ".pub")
                                .orElse("you have no SSH key; run ssh-keygen, or pass --identity")));
    }

    /** The name under which {@link #config} knows the lease. */
    public String host() {
        return "calx-" + leaseId;
    }

    /** A section for {@code ~/.ssh/config}. */
    public String config() {
        return options().stream().collect(Collectors.joining("\n  ", "Host " + host() + "\n  ", ""));
    }

    /** The command line of {@code ssh}. @param arguments its options, then a remote command */
    public List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("ssh"));
        options().forEach(option -> command.addAll(List.of("-o", option)));
        command.add(host());
        command.addAll(arguments);
        return command;
    }

    /** The command line of {@code scp}. @param paths as for {@link #leaseOf} */
    public List<String> copy(List<String> paths) {
        List<String> command = new ArrayList<>(List.of("scp", "-rp"));
        options().forEach(option -> command.addAll(List.of("-o", option)));
        command.add("--");
        paths.forEach(path -> command.add(path.startsWith(leaseId + ":") ? inHome("calx-" + path) : path));
        return command;
    }

    /** Makes {@code HOST:~/PATH} mean the shell's home. scp drops a bare tilde, which leaves a path in the working folder. */
    public static String inHome(String hostAndPath) {
        return hostAndPath.replaceFirst("^([^:]*):~(?=/|$)", "$1:~calx");
    }

    /** The lease of a copy, whose paths in it are {@code LEASE:PATH}. @throws UserError unless it goes to or from one lease */
    public static long leaseOf(List<String> paths) {
        List<String> remote = paths.stream()
                .filter(path -> path.matches("(?s)[1-9]\\d{0,17}:.*"))
                .toList();
        List<String> leases = remote.stream()
                .map(path -> path.substring(0, path.indexOf(':')))
                .distinct()
                .toList();
        if (leases.size() != 1 || remote.size() != (remote.contains(paths.getLast()) ? 1 : paths.size() - 1)) {
            throw new UserError(
                    ExitCode.USAGE, "either the sources or the target must be in one lease, such as 17:checkpoints");
        }
        return Long.parseLong(leases.getFirst());
    }

    private List<String> options() {
        String quoted = proxy.stream()
                .map(word -> word.matches("[\\w/.:=-]+")
                        ? word
                        : "\"" + word.replaceAll("[\"$`\\\\]", "\\\\$0").replace("%", "%%") + "\"")
                .collect(Collectors.joining(" "));
        return List.of(
                "User calx",
                "IdentityFile \""
                        + identity.toString().replaceAll("[\"\\\\]", "\\\\$0").replace("%", "%%") + "\"",
                "IdentitiesOnly yes",
                "StrictHostKeyChecking no",
                "UserKnownHostsFile /dev/null",
                "LogLevel ERROR",
                "ProxyCommand " + quoted);
    }

    /** Joins two streams to the lease's SSH server until that ends. @throws UserError if it does not end as usual */
    public void connect(Rpc rpc, DataLink data, InputStream in, OutputStream out) {
        join(new Tunnel(data, ticket(rpc, Optional.empty(), Optional.empty())), in, out);
    }

    /** The same through the relay of the venue at this URL. If the venue or the provider has none, it goes through the gateway. */
    public void connect(Rpc rpc, DataLink data, String venueUrl, InputStream in, OutputStream out) {
        connect(rpc, data, venueUrl, Optional.empty(), in, out);
    }

    /** The same to a given job of the lease; if that is empty, to its oldest. */
    public void connect(
            Rpc rpc, DataLink data, String venueUrl, Optional<Long> jobId, InputStream in, OutputStream out) {
        connect(rpc, data, venueUrl, ticket(rpc, jobId, Optional.empty()), in, out);
    }

    /** The same with a {@link #ticket}. */
    @Internal
    public void connect(Rpc rpc, DataLink data, String venueUrl, String ticket, InputStream in, OutputStream out) {
        try (RelayStream stream = new RelayDialer(venueUrl)
                .open(
                        RelayProtocol.STREAM_PATH,
                        ticket,
                        rpc.call("public/grid.get_relay", new NoParams(), RelayInfo.class)
                                .port())) {
            Thread.ofPlatform().daemon().start(() -> {
                stream.send(in);
                stream.end("");
            });
            String reason = stream.receive(out);
            if (!reason.isEmpty()) {
                throw new UserError(ExitCode.FAILED, reason);
            }
        } catch (IOException | RpcException noRelay) {
            join(new Tunnel(data, ticket), in, out);
        }
    }

    /** Opens a connection to a job and a rank of the lease; by default to the oldest, and to rank 0. */
    @Internal
    public String ticket(Rpc rpc, Optional<Long> jobId, Optional<Integer> rank) {
        String publicKey;
        try {
            publicKey = Files.readString(Path.of(identity + ".pub"));
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "cannot read " + identity + ".pub", e);
        }
        return jobId.map(id -> rpc.call(
                        "private/grid.open_job_ssh",
                        new RankLogins.OpenJobSsh(new OpenJobSsh(leaseId, id, publicKey), rank),
                        Ticket.class))
                .orElseGet(() -> rpc.call(
                        "private/grid.open_ssh",
                        new RankLogins.OpenSsh(new OpenSsh(leaseId, publicKey), rank),
                        Ticket.class))
                .ticket();
    }

    private static void join(Tunnel tunnel, InputStream in, OutputStream out) {
        Thread.ofPlatform().daemon().start(() -> {
            tunnel.send(in);
            tunnel.end("");
        });
        // ssh hangs up on its proxy, which would leave the connection counted until the venue misses it.
        Thread hangUp = new Thread(() -> hangUp(tunnel));
        Runtime.getRuntime().addShutdownHook(hangUp);
        String reason = tunnel.receive(out);
        try {
            Runtime.getRuntime().removeShutdownHook(hangUp);
        } catch (IllegalStateException exiting) {
            return;
        }
        if (!reason.isEmpty()) {
            throw new UserError(ExitCode.FAILED, reason);
        }
    }

    private static void hangUp(Tunnel tunnel) {
        try {
            tunnel.link().exchange("tunnel/end", tunnel.ticket(), new byte[0]);
        } catch (RpcException closed) {
            System.getLogger(SshCommands.class.getName())
                    .log(System.Logger.Level.DEBUG, "the tunnel has ended already", closed);
        }
    }
}
