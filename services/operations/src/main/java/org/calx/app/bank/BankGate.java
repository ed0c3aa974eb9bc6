package org.calx.app.bank;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.calx.api.client.ExchangeClient;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.model.Currency;
import org.calx.operations.day.ClearingGates;
import org.calx.operations.day.DayStep;
import org.calx.operations.internal.BookItems;
import org.calx.view.MarketView;
import org.calx.view.VenueMirror;

/** The gate at which the date's bank statements are booked, and their closing balances must be what the exchange's books have at the bank. */
public final class BankGate implements DayStep.Gate {
    private final VenueMirror venue;
    private final Path folder;

    /** @param folder has the statements, in files whose names begin with the business date */
    public BankGate(VenueMirror venue, Path folder) {
        this.venue = venue;
        this.folder = folder;
    }

    @Override
    public CompletableFuture<?> pass(MarketView market, ExchangeClient client) {
        LocalDate date = LocalDate.ofEpochDay(market.businessDay());
        List<BankStatement> statements = read(date);
        CompletableFuture<Void> booked = CompletableFuture.completedFuture(null);
        for (BankStatement statement : statements) {
            booked = booked.thenCompose(_ -> book(statement, statements, client));
        }
        return booked.thenRun(() -> Arrays.stream(Currency.values()).forEach(each -> compare(statements, each, date)));
    }

    private List<BankStatement> read(LocalDate date) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith(date.toString()))
                    .sorted()
                    .flatMap(file -> BankStatement.read(file, "", null, null, null).stream())
                    .toList();
        } catch (IOException e) {
            throw new UserError(ExitCode.FAILED, "the folder " + folder + " cannot be read", e);
        }
    }

    private CompletableFuture<Void> book(BankStatement statement, List<BankStatement> all, ExchangeClient client) {
        return ClearingGates.all(Reconciliation.of(statement, all, venue, false).stream()
                .filter(Reconciliation.Match::isToBook)
                .map(match -> ClearingGates.accepted(
                        statement.name() + ", " + match.entry().place(), match.book(statement.currency(), client))));
    }

    /** Of several statements of one bank account the last one counts. */
    private void compare(List<BankStatement> statements, Currency currency, LocalDate date) {
        Map<String, Long> closingMicros = new TreeMap<>();
        statements.stream()
                .filter(statement -> statement.currency() == currency)
                .forEach(statement -> closingMicros.put(statement.account(), statement.closingMicros()));
        long bankMicros = closingMicros.values().stream().reduce(0L, Math::addExact);
        BookItems items = BookItems.read(folder);
        long booksMicros = Math.addExact(venue.accounts().bankMicros(currency), TreasuryItems.micros(folder, currency))
                + items.explainedMicros().getOrDefault(currency, 0L);
        if (Math.abs(bankMicros - booksMicros) > (closingMicros.isEmpty() ? 0 : items.limitMicros())) {
            String bank = closingMicros.isEmpty()
                    ? "no file " + folder.resolve(date + "*") + " has a statement in it"
                    : "the bank says " + BankStatement.amount(bankMicros)
                            + "; operate reconcile shows what matches nothing";
            throw new UserError(
                    ExitCode.FAILED,
                    "the books have " + BankStatement.amount(booksMicros) + " " + currency + " at the bank, and "
                            + bank);
        }
    }
}
