package org.calx.app.compute;

import java.time.DateTimeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.calx.annotation.Internal;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.internal.address.VenueUrl;
import org.calx.app.internal.demo.DefaultDemo;
import org.calx.grid.cli.BookCommands;
import org.calx.grid.cli.Buyer;
import org.calx.grid.cli.ConversionCommands;
import org.calx.grid.cli.CreditCommands;
import org.calx.grid.cli.DiskCommands;
import org.calx.grid.cli.InstanceCommands;
import org.calx.grid.cli.JobCommands;
import org.calx.grid.cli.Keeper;
import org.calx.grid.cli.Seller;
import org.calx.grid.cli.ServiceCommands;
import org.calx.grid.cli.SshCommands;
import org.calx.grid.cli.StorageCommands;
import org.calx.grid.cli.TeamCommands;
import org.calx.grid.cli.Terminal;
import org.calx.grid.cli.VolumeCommands;
import org.calx.grid.client.BuyerClient;
import org.calx.grid.client.DataLink;
import org.calx.grid.client.HttpRpc;
import org.calx.grid.client.Repeats;
import org.calx.grid.client.Rpc;
import org.calx.grid.client.RpcException;
import org.calx.table.TimeForm;
import picocli.CommandLine.Option;

/** A command that calls a venue's compute market. The API key comes from the environment or the stored login, which other users cannot read. */
@Internal
public abstract class GridCall implements Callable<Integer> {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    static final Runnable PAUSE = () -> LockSupport.parkNanos(POLL_NS);

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "The venue's gateway (default: $CALX_URL, that of your login, or http://127.0.0.1:8080).")
    private String url;

    @Option(names = "--json", description = "Print the result as JSON.")
    private boolean json;

    /** The command's exit code. */
    int exitCode = ExitCode.OK;

    private Rpc rpc;
    private DataLink data;

    /** Does the work, through {@link #buyer} or {@link #seller}. */
    abstract void run();

    /** Whether questions are answered in advance. */
    boolean isConfirmed() {
        return false;
    }

    /** Whether colleagues may use what it starts. */
    boolean isShared() {
        return false;
    }

    /** What a venue lacks if it does not know the command's methods. */
    String missingService() {
        return "compute market";
    }

    @Override
    public Integer call() {
        String venue = venue();
        Logins.Key key = key();
        try (HttpRpc http = new HttpRpc(venue, key.clientId(), key.clientSecret())) {
            rpc = (method, params) -> {
                if (key.clientId() == null && method.startsWith("private/")) {
                    throw new UserError(
                            ExitCode.USAGE,
                            "run calx login " + venue + ", or set CLIENT_ID and CLIENT_SECRET to your API key");
                }
                return http.call(method, params);
            };
            rpc = Repeats.afterLostAnswers(rpc, PAUSE);
            rpc = isShared() ? TeamCommands.sharing(rpc) : rpc;
            data = http;
            run();
            return exitCode;
        } catch (RpcException e) {
            if (e.isUnknownMethod()) {
                throw new UserError(
                        ExitCode.UNAVAILABLE,
                        "the venue at " + venue + " has no " + missingService() + ", or it has not started yet",
                        e);
            }
            int code =
                    switch (e.error()) {
                        case "invalid_params" -> ExitCode.USAGE;
                        case "not_found" -> ExitCode.NOT_FOUND;
                        default -> e.isTransient() ? ExitCode.UNAVAILABLE : ExitCode.FAILED;
                    };
            throw new UserError(code, e.getMessage(), e);
        }
    }

    /** The exported key, the one stored for the venue, or the demo's. Its parts are null if there is none. */
    Logins.Key key() {
        return Optional.ofNullable(System.getenv("CLIENT_ID"))
                .map(id -> new Logins.Key(id, System.getenv("CLIENT_SECRET")))
                .or(() -> Logins.read().key(venue()))
                .or(() -> DefaultDemo.secret(DefaultDemo.folder(), venue())
                        .map(secret -> new Logins.Key(DefaultDemo.trader(), secret)))
                .orElse(new Logins.Key(null, null));
    }

    String venue() {
        return Optional.ofNullable(url)
                .or(() -> Optional.ofNullable(System.getenv("CALX_URL")))
                // An exported key is not meant for the venue of a stored login.
                .or(() -> System.getenv("CLIENT_ID") == null ? Logins.read().url() : Optional.empty())
                .map(VenueUrl::of)
                .orElse("http://127.0.0.1:8080");
    }

    InstanceCommands instances() {
        return new InstanceCommands(rpc, PAUSE, terminal());
    }

    /** The lease that an argument names: by its number, or by the name of the instance that runs on it. */
    long leaseOf(String target) {
        return StartCommands.isName(target) ? instances().runningLease(target) : Long.parseLong(target);
    }

    /** Joins standard input and output to a lease's SSH server. */
    void connect(SshCommands ssh, Optional<Long> jobId, Optional<Integer> rank) {
        ssh.connect(rpc, data, venue(), ssh.ticket(rpc, jobId, rank), System.in, System.out);
    }

    Rpc rpc() {
        return rpc;
    }

    Buyer buyer() {
        return new Buyer(rpc, PAUSE, terminal());
    }

    BuyerClient client() {
        return new BuyerClient(rpc, PAUSE);
    }

    DiskCommands disks() {
        return new DiskCommands(rpc, data, PAUSE, terminal());
    }

    VolumeCommands volume(String name) {
        return new VolumeCommands(rpc, data, PAUSE, terminal(), name);
    }

    StorageCommands storage() {
        return new StorageCommands(new BuyerClient(rpc, PAUSE), terminal());
    }

    JobCommands jobs() {
        return new JobCommands(rpc, data, PAUSE, terminal());
    }

    ServiceCommands services() {
        return new ServiceCommands(rpc, data, PAUSE, terminal());
    }

    BookCommands book() {
        return new BookCommands(rpc, PAUSE, terminal());
    }

    ConversionCommands conversions() {
        return new ConversionCommands(rpc, PAUSE, terminal());
    }

    Keeper keeper(Keeper.Terms terms) {
        return new Keeper(rpc, PAUSE, terminal(), terms);
    }

    Seller seller() {
        return new Seller(rpc, PAUSE, terminal());
    }

    CreditCommands credits() {
        return new CreditCommands(rpc, terminal());
    }

    Terminal terminal() {
        return new Terminal(System.out, System.err, System.in, json, isConfirmed());
    }

    /** A time from the command line, in seconds since 1970-01-01; UTC unless it has an offset. */
    public static long seconds(String option, String time) {
        try {
            return TimeForm.instant(time).getEpochSecond();
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new UserError(ExitCode.USAGE, option + " must be a time such as 2027-01-15T13:00Z, not " + time, e);
        }
    }

    /** A command that starts something, which is private unless it is shared. */
    abstract static class Starting extends Asking {
        @Option(names = "--share", description = "Let your colleagues enter and end it.")
        private boolean share;

        @Override
        boolean isShared() {
            return share;
        }

        /** Adds the secrets' names to a list of variables, and returns this process's environment with the secrets' values. */
        static Map<String, String> addSecrets(List<String> secrets, List<String> env) {
            Map<String, String> environment = new HashMap<>(System.getenv());
            for (String secret : secrets) {
                String[] parts = secret.split("=", 2);
                env.add(parts[0]);
                if (parts.length == 2) {
                    environment.put(parts[0], parts[1]);
                }
            }
            return environment;
        }
    }

    /** A command that shows a cost and asks before it goes on. */
    abstract static class Asking extends GridCall {
        @Option(
                names = {"--yes", "-y"},
                description = "Do not ask.")
        private boolean yes;

        @Override
        boolean isConfirmed() {
            return yes;
        }
    }
}
