package org.calx.broker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.calx.broker.internal.bank.BankBook;
import org.calx.broker.internal.bank.MoneyProof;
import org.calx.broker.internal.bank.MoneyProof.Status;
import org.calx.broker.money.Segregation;
import org.junit.jupiter.api.Test;

/** The books against a bank that keeps its own entries. All money at the bank is owed to clients. */
class BankBookTest {
    private static final long MONDAY = LocalDate.of(2027, 1, 4).toEpochDay();

    private final List<BankBook.Line> bank = new ArrayList<>();
    private BankBook book = new BankBook();
    private long today = MONDAY;
    private long booksMicros;

    private void book(String client, long micros) {
        book.add(
                new BankBook.Booking(client, "wire", micros, today + (micros > 0 ? 0 : BankBook.TRANSIT_DAYS)),
                booksMicros);
        booksMicros += micros;
    }

    /** Each statement repeats all earlier entries. */
    private void reconcile() {
        List<BankBook.Line> lines =
                bank.stream().filter(line -> line.day() <= today).toList();
        long closingMicros =
                lines.stream().mapToLong(BankBook.Line::amountMicros).sum();
        book.reconcile(new BankBook.Statement(today, closingMicros, lines), booksMicros);
        BankBook.Saved saved = book.save();
        book = new BankBook();
        book.restore(saved);
    }

    private MoneyProof proof() {
        String date = LocalDate.ofEpochDay(today).toString();
        return book.prove(new Segregation(date, "USD", booksMicros, booksMicros, 0, 0, 0), booksMicros);
    }

    @Test
    void honestBooksAreProvedEachDayAndOneInventedMicroIsFound() {
        Random random = new Random(1);
        for (int day = 0; day < 500; day++, today++) {
            List<Long> bookedLate = new ArrayList<>();
            for (int payments = random.nextInt(5); payments > 0; payments--) {
                // Few amounts and clients, so that unrelated payments look alike.
                long micros = 100 * random.nextLong(1, 4) * (random.nextInt(3) == 0 ? -1 : 1);
                bank.add(new BankBook.Line(today + (micros > 0 ? 0 : random.nextInt(4)), micros));
                if (micros > 0 && random.nextBoolean()) {
                    bookedLate.add(micros);
                } else {
                    book("client " + random.nextInt(2), micros);
                }
            }
            reconcile();
            bookedLate.forEach(micros -> book("client 0", micros));
            assertThat(proof().status()).as("day %d: %s", day, proof()).isEqualTo(Status.PROVED);
        }
        book("ann", 1);
        assertThat(proof().status()).isEqualTo(Status.SHORT);
        today++;
        reconcile();
        assertThat(proof().differenceMicros()).isEqualTo(-1);
    }

    @Test
    void aWithdrawalThatTheBankNeverPaysAndAnUnbookedDebitAreFound() {
        book("ann", -40);
        reconcile();
        assertThat(proof().status()).isEqualTo(Status.PROVED);
        today += 4;
        bank.add(new BankBook.Line(today, -7));
        reconcile();
        assertThat(proof().differenceMicros()).isEqualTo(33);
        assertThat(proof().openItems()).hasSize(2);
    }

    @Test
    void fridaysStatementWithABatchServesUntilMonday() {
        today = MONDAY + 4;
        book("ann", 30);
        book("bob", 20);
        bank.add(new BankBook.Line(today, 50));
        reconcile();
        today += 3;
        assertThat(proof().status()).isEqualTo(Status.PROVED);
        assertThat(proof().openItems()).isEmpty();
        today++;
        assertThat(proof().status()).isEqualTo(Status.STATEMENT_DUE);
    }
}
