package org.calx.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.calx.app.UserError;
import org.calx.report.Ports;
import org.calx.service.store.Store;
import org.calx.service.store.StoreException;
import org.calx.testkit.process.Poll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A PostgreSQL primary dies, and its streaming replica is promoted. The service's URL names both. */
@Tag("long")
@Timeout(300)
class PromotedReplicaTest {
    private static final String PRIMARY = "primary";
    private static final String REPLICA = "replica";
    private static final String USER = "postgres";

    /** The server refuses to run as root. */
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    @TempDir
    Path folder;

    private final RentingService service = new RentingService();
    private final List<String> running = new ArrayList<>();
    private Path programs;
    private int port;
    private Store store;

    @BeforeEach
    void startBoth() throws Exception {
        Optional<Path> found = Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                .flatMap(Stream::of)
                .map(version -> version.toPath().resolve("bin"))
                .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
                .findFirst();
        assumeTrue(found.isPresent(), "PostgreSQL's server is not installed");
        programs = found.get();
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
        }
        port = Ports.block(2);
        run("initdb", PRIMARY, "-U", USER, "-A", "trust", "--no-sync");
        start(PRIMARY, "");
        run("pg_basebackup", REPLICA, "-h", "127.0.0.1", "-p", "" + port, "-U", USER, "-R", "-N", "-c", "fast");
        stop(PRIMARY);
    }

    @AfterEach
    void stopBoth() throws Exception {
        Optional.ofNullable(store).ifPresent(Store::close);
        for (String server : List.copyOf(running)) {
            stop(server);
        }
    }

    @Test
    void aSynchronousReplicaGoesOnWithoutAnOperator() throws Exception {
        replicate(" -c synchronous_standby_names=walreceiver");
        service.hold(100);
        service.pay(30);

        stop(PRIMARY);
        promote();
        service.pay(45);
        service.release(25);

        assertThat(service.reported()).isEmpty();
        assertThat(service.moved).containsExactly(100L, 30L, 45L, 25L);
    }

    @Test
    void aReplicaThatIsBehindIsNoticedAndPaysNothingTwice() throws Exception {
        replicate("");
        service.hold(100);
        awaitReplica();
        stop(REPLICA);
        service.pay(30);

        stop(PRIMARY);
        start(REPLICA, "");
        promote();
        // The store knows no payment for the first hour, so the service bills it again with the next half.
        service.pay(45);
        service.release(55);
        assertThat(service.reported()).singleElement().asString().contains("open items: deal 7");
        assertThat(service.moved).containsExactly(100L, 30L);

        service.consent();
        assertThat(service.reported()).isEmpty();
        assertThat(service.paidMicros).isEqualTo(45);
        assertThat(service.heldMicros).isZero();
    }

    private void replicate(String options) throws Exception {
        start(PRIMARY, options);
        start(REPLICA, "");
        startService();
    }

    private void awaitReplica() {
        Duration timeout = Duration.ofSeconds(30);
        String hasAll = "SELECT COUNT(*) FROM pg_stat_replication WHERE replay_lsn >= pg_current_wal_flush_lsn()";
        Poll.until("the replica has every commit", () -> store.read(timeout, sql -> sql.number(hasAll)) > 0);
    }

    /** The broken connection ends the process, and its supervisor starts the next. */
    private void promote() throws Exception {
        run("pg_ctl", REPLICA, "-w", "promote");
        assertThatThrownBy(() -> service.pay(1)).isInstanceOf(StoreException.class);
        store.close();
        Poll.slowlyUntil("the service has started again", this::restarts);
        assertThat(service.losses).as("the service learns of the promotion").isOne();
    }

    /** The driver remembers for some seconds that a server was a standby. */
    private boolean restarts() {
        try {
            startService();
            return true;
        } catch (UserError _) {
            return false;
        }
    }

    private void startService() {
        store = Store.postgresql(
                "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/postgres?user=%s".formatted(port + 1, port, USER), "test");
        service.start(store);
    }

    private void start(String server, String options) throws Exception {
        String all =
                "-p %d -h 127.0.0.1 -k %s -F%s".formatted(PRIMARY.equals(server) ? port : port + 1, folder, options);
        run("pg_ctl", server, "-w", "-l", folder.resolve(server + ".log").toString(), "-o", all, "start");
        running.add(server);
    }

    private void stop(String server) throws Exception {
        running.remove(server);
        run("pg_ctl", server, "-w", "-m", "immediate", "stop");
    }

    private void run(String program, String server, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(IS_ROOT ? List.of("runuser", "-u", USER, "--") : List.of());
        command.addAll(List.of(
                programs.resolve(program).toString(),
                "-D",
                folder.resolve(server).toString()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
