package org.calx.operations.treasury;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.app.bank.BankEntry;
import org.calx.app.bank.BankStatement;
import org.calx.app.bank.PaymentStatus;
import org.calx.operations.treasury.Instruction.Kind;
import org.calx.operations.treasury.Instruction.State;

/** Books what becomes of instructions. Every method may be repeated without effect. */
record Answers(Books books) {
    private static final Pattern ID = Pattern.compile("CALX[PDR]\\d{9}A\\d{3}");

    /** Takes a route's answer to one of its own instructions, and ignores any other. */
    void onStatus(Route route, PaymentStatus status) {
        books.instruction(status.id())
                .filter(instruction -> instruction.source().equals(route.name()))
                .ifPresent(instruction -> {
                    switch (status.outcome()) {
                        case SETTLED -> paid(instruction);
                        case REJECTED -> failed(instruction, State.REJECTED, status.reason());
                        case RECEIVED -> received(instruction, status.reason());
                    }
                });
    }

    /**
     * Takes a statement that begins at the last known balance, or that repeats the last known entry.
     *
     * @throws UserError for any other, since entries would be missing or the balance would go back in time
     */
    void onStatement(Route bank, BankStatement statement) {
        Books.RouteState known = books.state(bank);
        List<BankEntry> entries = statement.entries();
        if (known.balanceMicros().isPresent()
                && known.balanceMicros().get() != statement.openingMicros()
                && entries.stream().noneMatch(entry -> entry.reference().equals(known.lastEntry()))) {
            throw new UserError(
                    ExitCode.FAILED,
                    statement.name() + " does not continue from the balance of "
                            + BankStatement.amount(known.balanceMicros().get())
                            + "; add the statement before it, or remove it if it is old");
        }
        entries.forEach(entry -> onEntry(bank, entry));
        books.set(bank.name(), "balance", statement.closingMicros());
        if (!entries.isEmpty()) {
            books.set(bank.name(), "last_entry", entries.getLast().reference());
        }
    }

    /** Banks wrap texts in the middle of a reference. */
    private void onEntry(Route bank, BankEntry entry) {
        String text =
                String.join("", entry.texts()).replaceAll("\\P{Alnum}", "").toUpperCase(Locale.ROOT);
        ID.matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .flatMap(id -> books.instruction(id).stream())
                .filter(instruction -> instruction.bank().equals(bank.name())
                        && instruction.entryMicros() == entry.amountMicros()
                        && !entry.isReversal())
                .forEach(this::seen);
    }

    /** The instruction is paid, and the known balance includes it. */
    void seen(Instruction instruction) {
        paid(instruction);
        books.sql().update("UPDATE instruction SET seen = ? WHERE id = ?", true, instruction.id());
    }

    private void received(Instruction instruction, String reason) {
        if (instruction.state() == State.SENT) {
            set(instruction, State.RECEIVED, reason);
        } else if (instruction.state() == State.RECALLED) {
            contradict(instruction, "has reached the bank although it was recalled");
        }
    }

    private void paid(Instruction instruction) {
        if (instruction.state() == State.PAID) {
            return;
        }
        if (!instruction.state().isInFlight()) {
            contradict(instruction, "was paid after it had been " + Shapes.word(instruction.state()));
        }
        set(instruction, State.PAID, "");
        String bank = "bank:" + instruction.bank();
        switch (instruction.kind()) {
            case WITHDRAWAL -> {
                post(Books.PAYABLE, bank, instruction.micros(), instruction);
                books.setState(instruction.withdrawalId(), Payment.State.PAID);
            }
            case DRAW -> post(bank, "line:" + instruction.source(), instruction.micros(), instruction);
            case REPAYMENT -> repaid(instruction, bank);
        }
    }

    /** Interest comes first, rounded up to a cent. The rounding is a cost too. */
    private void repaid(Instruction instruction, String bank) {
        String accrued = "accrued:" + instruction.target();
        long owedMicros = -books.balanceMicros(accrued, instruction.currency());
        long interestMicros = Math.min(instruction.micros(), Books.ceilCents(owedMicros));
        post(Books.INTEREST, accrued, Math.max(0, interestMicros - owedMicros), instruction);
        post(accrued, bank, interestMicros, instruction);
        post("line:" + instruction.target(), bank, instruction.micros() - interestMicros, instruction);
    }

    /** The bank will certainly not pay it. A withdrawal is then due again, by another route. */
    void failed(Instruction instruction, State state, String reason) {
        if (instruction.state() == State.PAID) {
            contradict(instruction, "was rejected after it had been paid: " + reason);
        }
        if (!instruction.state().isInFlight()) {
            return;
        }
        set(instruction, state, reason);
        if (instruction.kind() != Kind.WITHDRAWAL) {
            if (state == State.REJECTED) {
                books.set(instruction.source(), "refused_ms", books.nowMs());
            }
        } else if (books.payment(instruction.withdrawalId()).orElseThrow().state() == Payment.State.INSTRUCTED) {
            books.setState(instruction.withdrawalId(), Payment.State.DUE);
        }
    }

    private void contradict(Instruction instruction, String text) {
        books.sql().update("INSERT INTO contradiction VALUES (?, ?) ON CONFLICT DO NOTHING", instruction.id(), text);
    }

    private void set(Instruction instruction, State state, String reason) {
        books.sql()
                .update(
                        "UPDATE instruction SET state = ?, reason = ? WHERE id = ?",
                        state.name(),
                        reason,
                        instruction.id());
    }

    private void post(String debit, String credit, long micros, Instruction instruction) {
        books.post(debit, credit, instruction.currency(), micros, instruction.id());
    }
}
