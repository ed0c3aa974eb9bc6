package org.calx.operations.treasury;

import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.calx.app.bank.BankAccount;
import org.calx.app.bank.CreditTransfer;
import org.calx.app.bank.CreditTransfer.Party;
import org.calx.model.PaymentReference;
import org.calx.operations.treasury.Instruction.Kind;
import org.calx.operations.treasury.Instruction.State;

/**
 * Creates instructions, hands them over, and watches for silence.
 *
 * @param faults the routes whose folders have failed in this round, with the cause; it adds to them
 */
record Dispatch(Books books, Map<String, String> faults) {

    boolean isUp(Route route) {
        return !faults.containsKey(route.name()) && books.isUp(route);
    }

    /** @return false if the bank's folder has failed; nothing is sent then */
    boolean pay(Payment payment, Route bank) {
        long id = payment.withdrawalId();
        Party payee = new Party(payment.name(), BankAccount.parse(payment.address()));
        String instructionId = id('P', id, books.attempts(id).size() + 1);
        boolean isSent = send(
                new CreditTransfer(
                        instructionId,
                        bank.currency(),
                        payment.micros(),
                        own(bank),
                        payee,
                        PaymentReference.ofWithdrawal(id) + " " + instructionId),
                Kind.WITHDRAWAL,
                id,
                bank,
                "");
        if (isSent) {
            books.setState(id, Payment.State.INSTRUCTED);
        }
        return isSent;
    }

    /** Draws from a line to a bank, or repays from a bank to a line. @return as {@link #pay} */
    boolean transfer(Route from, Route to, long micros) {
        long number = books.sql().number("SELECT COUNT(*) FROM instruction WHERE withdrawal = 0")
                + books.sql().shortNumberAfter(0);
        String id = id(from.isLine() ? 'D' : 'R', number, 1);
        String text = from.isLine() ? "Draw on line " + from.name() : "Repayment of line " + to.name();
        return send(
                new CreditTransfer(id, from.currency(), micros, own(from), own(to), id + " " + text),
                from.isLine() ? Kind.DRAW : Kind.REPAYMENT,
                0,
                from,
                to.name());
    }

    private static String id(char kind, long number, int attempt) {
        return String.format(Locale.ROOT, "CALX%c%09dA%03d", kind, number, attempt);
    }

    private Party own(Route route) {
        return new Party(books.settings().holder(), route.account());
    }

    private boolean send(CreditTransfer transfer, Kind kind, long withdrawalId, Route source, String target) {
        String staged;
        try {
            staged = new Mailbox(source.folder()).stage(transfer.toXml(Instant.ofEpochMilli(books.nowMs())));
        } catch (IOException e) {
            faults.put(source.name(), e.toString());
            return false;
        }
        books.sql()
                .update(
                        "INSERT INTO instruction VALUES (?, ?, ?, ?, ?, ?, ?, 'SENT', ?, ?, ?, ?, '')",
                        transfer.id(),
                        kind.name(),
                        withdrawalId,
                        source.name(),
                        target,
                        transfer.currency().name(),
                        transfer.amountMicros(),
                        books.nowMs(),
                        staged,
                        false,
                        false);
        return true;
    }

    /** Hands over what earlier transactions have committed. The wait for an answer begins now, not before a restart. */
    void handOver() {
        eachUnanswered((instruction, route) -> {
            if (!instruction.staged().isEmpty()) {
                new Mailbox(route.folder()).handOver(instruction);
                books.sql()
                        .update(
                                "UPDATE instruction SET staged = '', created_ms = ? WHERE id = ?",
                                books.nowMs(),
                                instruction.id());
            }
        });
    }

    /** Marks a route down when an answer is overdue, and takes back what its connector has not collected. */
    void watch() {
        for (Instruction draw : books.open()) {
            // The lender has paid, so it is the receiving bank that is silent.
            if (draw.state() == State.PAID && !draw.isOverdue() && isLost(draw)) {
                books.sql().update("UPDATE instruction SET overdue = ? WHERE id = ?", true, draw.id());
                books.set(draw.target(), "silent", true);
            }
        }
        eachUnanswered((instruction, route) -> {
            if (!instruction.isOverdue()
                    && isLate(instruction)
                    && instruction.staged().isEmpty()) {
                books.sql().update("UPDATE instruction SET overdue = ? WHERE id = ?", true, instruction.id());
                books.set(route.name(), "silent", true);
            }
        });
        eachUnanswered((instruction, route) -> {
            Mailbox mailbox = new Mailbox(route.folder());
            if (mailbox.isRecalled(instruction)
                    || route.mayRecall() && !books.isUp(route) && mailbox.recall(instruction)) {
                new Answers(books).failed(instruction, State.RECALLED, "not collected");
            }
        });
    }

    /** Whether it is unanswered beyond the timeout. */
    boolean isLate(Instruction instruction) {
        return instruction.state() == State.SENT
                && books.nowMs() - instruction.createdMs()
                        >= books.settings().answerTimeout().toMillis();
    }

    /** Whether it is a draw that no statement has shown in time. */
    boolean isLost(Instruction instruction) {
        return instruction.kind() == Kind.DRAW
                && books.nowMs() - instruction.createdMs()
                        >= books.settings().fundingTimeout().toMillis();
    }

    private interface FileWork {
        void run(Instruction instruction, Route route) throws IOException;
    }

    private void eachUnanswered(FileWork work) {
        for (Instruction instruction : books.open()) {
            Route route = books.settings().route(instruction.source()).orElse(null);
            if (instruction.state() == State.SENT && route != null && !faults.containsKey(route.name())) {
                try {
                    work.run(instruction, route);
                } catch (IOException e) {
                    faults.put(route.name(), e.toString());
                }
            }
        }
    }
}
