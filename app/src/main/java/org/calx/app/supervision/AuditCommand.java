package org.calx.app.supervision;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.calx.api.internal.file.Unchecked;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.store.Store;
import org.calx.supervision.audit.AuditLog;
import org.calx.supervision.audit.Checkpoint;
import org.calx.supervision.audit.LogCheck;
import org.calx.supervision.audit.NoteKey;
import org.calx.supervision.audit.Receipt;
import org.calx.supervision.audit.Witness;
import org.calx.supervision.history.OrderLife;
import org.calx.supervision.service.Published;
import org.calx.table.TextFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx audit}. */
@Command(
        name = "audit",
        description = "Verify receipts and the audit log, trace an order, or run a witness.",
        subcommands = {LiabilitiesCommand.class, SignersCommand.class})
public final class AuditCommand {
    private static final String KEY = "The log's verifier key, or a file that holds it.";

    @Command(name = "verify", description = "Verify a receipt offline, and print the fields that it proves.")
    int verify(
            @Parameters(paramLabel = "FILE", description = "A .tlog-proof file.") Path file,
            @Option(names = "--key", required = true, paramLabel = "KEY", description = KEY) String key,
            @Option(names = "--witness", paramLabel = "KEY", description = "A witness that must have cosigned.")
                    List<String> witnesses)
            throws IOException {
        String text = TextFile.read(file);
        NoteKey log = key(key);
        List<NoteKey> required = witnesses == null
                ? List.of()
                : witnesses.stream().map(AuditCommand::key).toList();
        try {
            Receipt receipt = Receipt.parse(text);
            Output.json(new Verified(
                    true,
                    receipt.index(),
                    receipt.checkpoint().size(),
                    receipt.verify(log, required),
                    receipt.entry().withheld()));
            return ExitCode.OK;
        } catch (IllegalArgumentException e) {
            throw new UserError(ExitCode.FAILED, file + " does not verify: " + e.getMessage(), e);
        }
    }

    private record Verified(boolean verified, long index, long size, Map<String, String> fields, int withheld) {}

    @Command(name = "disclose", description = "Print a receipt that shows only some of its fields and still verifies.")
    void disclose(
            @Parameters(paramLabel = "FILE", description = "A .tlog-proof file.") Path file,
            @Option(
                            names = "--fields",
                            required = true,
                            split = ",",
                            paramLabel = "NAME",
                            description = "The fields to show.")
                    List<String> names)
            throws IOException {
        String text = TextFile.read(file);
        Receipt receipt = Output.checked(() -> Receipt.parse(text));
        Set<String> known = Output.checked(() -> receipt.entry().fields().keySet());
        if (!known.containsAll(names)) {
            throw new UserError(ExitCode.USAGE, "the receipt's fields are " + String.join(", ", known));
        }
        System.out.writeBytes(receipt.disclosing(names::contains).toString().getBytes(UTF_8));
    }

    @Command(name = "receipt", description = "Print the receipt of a trade or of any entry, with all its fields.")
    void receipt(
            @Mixin StoreOption place,
            @Option(names = "--trade", paramLabel = "ID", description = "A trade.") Long trade,
            @Option(
                            names = "--entry",
                            paramLabel = "INDEX",
                            defaultValue = "0",
                            description = "An entry, if no trade is given.")
                    long leaf) {
        try (Store store = place.open()) {
            System.out.writeBytes(store.transact(t -> (trade == null
                                    ? AuditLog.get(t, leaf)
                                    : AuditLog.find(t, AuditLog.Key.TRADE, trade).stream()
                                            .findFirst())
                            .flatMap(logged -> Published.cosigned(t, logged.leaf())
                                    .or(() -> AuditLog.latest(t))
                                    .filter(head -> head.size() > logged.leaf())
                                    .map(head -> AuditLog.receipt(t, logged, head))))
                    .orElseThrow(() -> new UserError(ExitCode.NOT_FOUND, "no checkpoint covers such an entry"))
                    .toString()
                    .getBytes(UTF_8));
            System.err.println("key: " + store.transact(Published::verifierKey));
        }
    }

    @Command(name = "check", description = "Recompute the stored log, and locate any changed, dropped or moved entry.")
    int check(
            @Mixin StoreOption place,
            @Option(
                            names = "--key",
                            paramLabel = "KEY",
                            description = KEY + " By default the store's own word is taken.")
                    String key,
            @Option(
                            names = "--checkpoint",
                            paramLabel = "FILE",
                            description = "A checkpoint or receipt that was kept elsewhere.")
                    List<Path> files)
            throws IOException {
        List<Checkpoint> kept = new ArrayList<>();
        for (Path file : files == null ? List.<Path>of() : files) {
            String text = TextFile.read(file).replace("\r\n", "\n");
            kept.add(Output.checked(
                    () -> text.startsWith(Receipt.HEADER) ? Receipt.parse(text).checkpoint() : Checkpoint.parse(text)));
        }
        try (Store store = place.open()) {
            NoteKey log = key == null ? store.transact(Published::verifierKey) : key(key);
            Optional<LogCheck.Damage> damage = Output.checked(() -> LogCheck.run(store, log, kept));
            Output.json(new Checked(damage.isEmpty(), store.transact(AuditLog::size), log.toString(), damage));
            return damage.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
        }
    }

    private record Checked(boolean verified, long entries, String key, Optional<LogCheck.Damage> damage) {}

    @Command(name = "order", description = "Show an order's whole life, with the book at each moment.")
    void order(
            @Parameters(paramLabel = "ID", description = "The order's id.") long id,
            @Mixin StoreOption place,
            @Option(names = "--json", description = "Print JSON.") boolean json) {
        try (Store store = place.open()) {
            List<AuditLog.Logged> entries = store.transact(t -> AuditLog.find(t, AuditLog.Key.ORDER, id));
            if (entries.isEmpty()) {
                throw new UserError(ExitCode.NOT_FOUND, "the audit log has no order " + id);
            }
            OrderLife life = store.transact(t -> new OrderLife(
                    t,
                    id,
                    entries,
                    Published.read(t).partiesByLeaf(t).apply(entries.getFirst().leaf())));
            boolean more = true;
            while (more) {
                more = store.transact(life::advance);
            }
            if (json) {
                Output.json(life.moments());
            } else {
                life.moments().forEach(AuditCommand::print);
            }
        }
    }

    private static void print(OrderLife.Moment moment) {
        Function<List<OrderLife.Level>, String> side = levels -> levels.stream()
                .map(level -> level.lots() + " at " + level.price().toPlainString()
                        + (level.groupLots() > 0 ? " (own " + level.groupLots() + ")" : ""))
                .collect(Collectors.joining(", "));
        System.out.println(moment.record().get("logged") + " " + moment.record().get("kind"));
        System.out.println(
                "  " + moment.record().entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")));
        System.out.println("  asks: " + side.apply(moment.asks()) + "\n  bids: " + side.apply(moment.bids()));
    }

    @Command(name = "witness", description = "Cosign a log's checkpoints as long as each extends the last.")
    void witness(
            @Option(names = "--key", required = true, paramLabel = "KEY", description = KEY) String key,
            @Option(
                            names = "--name",
                            required = true,
                            paramLabel = "NAME",
                            description = "The witness's name, such as auditor.example/witness.")
                    String name,
            @Option(
                            names = "--dir",
                            required = true,
                            paramLabel = "DIR",
                            description = "Keeps its key and the last checkpoint.")
                    Path folder,
            @Option(
                            names = "--host",
                            defaultValue = "127.0.0.1",
                            paramLabel = "HOST",
                            description = "Address to listen on.")
                    String host,
            @Option(
                            names = "--port",
                            defaultValue = "0",
                            paramLabel = "PORT",
                            description = "Port to listen on; 0 picks one.")
                    int port)
            throws IOException, InterruptedException {
        NoteKey log = key(key);
        Output.checked(() -> new NoteKey(name, NoteKey.WITNESS, null, null));
        NoteKey own = NoteKey.inFile(Files.createDirectories(folder).resolve("witness.key"), name, NoteKey.WITNESS);
        int bound = new Witness(own, log, folder.resolve("checkpoint"))
                .serve(new InetSocketAddress(host, port))
                .getAddress()
                .getPort();
        System.out.println(own + " http://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + bound);
        Thread.currentThread().join();
    }

    private static NoteKey key(String keyOrFile) {
        Path file = Path.of(keyOrFile);
        String text = Files.isRegularFile(file) ? Unchecked.get(() -> TextFile.read(file)) : keyOrFile;
        return Output.checked(() -> NoteKey.parse(text));
    }
}
