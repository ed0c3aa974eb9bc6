package org.calx.operations.treasury;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.calx.api.internal.hash.Hashes;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.bank.BankStatement;
import org.calx.app.bank.CamtReader;
import org.calx.app.bank.PaymentStatus;
import org.calx.table.TableFault;

/** Reads one route's files, each in a transaction of its own. A file that cannot be used stays, and is named as a problem. */
final class Inbox {
    private final Route route;
    private final Mailbox mailbox;
    private final Map<Path, Refusal> refused = new TreeMap<>();

    /** @param version the file's size and time; it is read again when they change, or when another file may have filled a gap */
    private record Refusal(String version, String reason) {}

    Inbox(Route route) {
        this.route = route;
        mailbox = new Mailbox(route.folder());
    }

    /** @param transact runs work in a transaction */
    void read(Consumer<Consumer<Books>> transact) throws IOException {
        for (boolean isAdvancing = true; isAdvancing; ) {
            isAdvancing = false;
            List<Path> files = mailbox.arrived();
            refused.keySet().retainAll(files);
            for (Path file : files) {
                isAdvancing |= read(file, transact);
            }
            isAdvancing &= !refused.isEmpty();
            if (isAdvancing) {
                refused.clear();
            }
        }
    }

    private boolean read(Path file, Consumer<Consumer<Books>> transact) throws IOException {
        String version = Files.size(file) + " " + Files.getLastModifiedTime(file);
        if (refused.containsKey(file) && refused.get(file).version.equals(version)) {
            return false;
        }
        String digest = Hashes.sha256Hex(file);
        try {
            Consumer<Answers> content = parse(file);
            transact.accept(books -> {
                if (books.sql()
                                .update(
                                        "INSERT INTO received VALUES (?, ?) ON CONFLICT DO NOTHING",
                                        route.name(),
                                        digest)
                        > 0) {
                    content.accept(new Answers(books));
                    books.set(route.name(), "silent", false);
                    books.set(route.name(), "heard_ms", books.nowMs());
                }
            });
        } catch (UserError | TableFault e) {
            refused.put(file, new Refusal(version, e.getMessage()));
            return false;
        }
        refused.remove(file);
        mailbox.archive(file, digest);
        return true;
    }

    /** A lender's statements say nothing about cash. */
    private Consumer<Answers> parse(Path file) {
        Optional<List<PaymentStatus>> statuses = PaymentStatus.read(file);
        if (statuses.isPresent() || route.isLine()) {
            return answers -> statuses.orElse(List.of()).forEach(status -> answers.onStatus(route, status));
        }
        List<BankStatement> own = CamtReader.readIntraday(file, route.currency()).stream()
                .filter(statement -> statement.currency() == route.currency()
                        && route.account().has(statement))
                .toList();
        if (own.isEmpty()) {
            throw new UserError(
                    ExitCode.FAILED, file + " has no statement of " + route.account() + " in " + route.currency());
        }
        return answers -> own.forEach(statement -> answers.onStatement(route, statement));
    }

    /** Why each remaining file cannot be used. */
    Collection<String> problems() {
        return refused.values().stream().map(Refusal::reason).toList();
    }
}
