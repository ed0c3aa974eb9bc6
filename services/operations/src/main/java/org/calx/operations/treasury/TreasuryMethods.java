package org.calx.operations.treasury;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.calx.operations.treasury.Shapes.Bank;
import org.calx.operations.treasury.Shapes.Entry;
import org.calx.operations.treasury.Shapes.Line;
import org.calx.operations.treasury.Shapes.Liquidity;
import org.calx.operations.treasury.Shapes.Need;
import org.calx.operations.treasury.Shapes.OfWithdrawal;
import org.calx.operations.treasury.Shapes.Paging;
import org.calx.operations.treasury.Shapes.Payout;
import org.calx.operations.treasury.Shapes.Release;
import org.calx.operations.treasury.Shapes.Resolve;
import org.calx.operations.treasury.Shapes.SetRoute;
import org.calx.service.method.Access;
import org.calx.service.method.ApiException;
import org.calx.service.method.Caller;
import org.calx.service.method.MethodSpec;
import org.calx.service.method.NoParams;
import org.calx.service.method.ServiceApi;
import org.calx.view.WithdrawalView;

/** What operators ask of the treasury. Every command is safe to repeat. */
record TreasuryMethods(TreasuryService service, ServiceApi api, Payees payees) {
    private static final int PAGE = 1_000;
    private static final int MAX_ATTEMPTS = 500;
    private static final BigDecimal AMOUNT = new BigDecimal("250000.00");
    private static final BigDecimal NONE = new BigDecimal("0.00");
    private static final Liquidity LIQUIDITY = new Liquidity(
            List.of(new Bank("first", "USD", true, AMOUNT)),
            List.of(new Line("north", "North Bank", "USD", true, AMOUNT, NONE, NONE, AMOUNT)),
            List.of(new Need("USD", NONE, NONE)),
            List.of(),
            List.of(),
            List.of());

    void declare() {
        api.method(
                MethodSpec.query(
                                "private/treasury.get_liquidity",
                                Access.OPERATOR,
                                "Returns the cash at each bank, the committed lines, any shortfall and the open payments.")
                        .returns(Liquidity.class)
                        .example(new NoParams(), LIQUIDITY),
                (_, _) -> service.latest());
        api.method(
                MethodSpec.query(
                                "private/treasury.get_journal",
                                Access.OPERATOR,
                                "Lists up to 1,000 entries of the treasury's journal, oldest first.")
                        .params(Paging.class)
                        .returnsList(Entry.class)
                        .example(
                                new Paging(Optional.empty()),
                                List.of(new Entry(
                                        1,
                                        1_798_200_000_000L,
                                        "USD",
                                        "bank:first",
                                        "line:north",
                                        AMOUNT,
                                        "CALXD000000001A001"))),
                (_, paging) -> service.transact(books -> journal(books, paging)));
        declarePayments();
        api.method(
                command("resolve", "Records what a bank has confirmed about an instruction by other means.")
                        .params(Resolve.class)
                        .returns(Liquidity.class)
                        .example(new Resolve("CALXP000000017A001", false), LIQUIDITY),
                this::resolve);
        api.method(
                command("set_route", "Takes a bank or line out of use, or back into it.")
                        .params(SetRoute.class)
                        .returns(Liquidity.class)
                        .example(new SetRoute("first", true), LIQUIDITY),
                (_, request) -> setRoute(request));
    }

    private void declarePayments() {
        api.method(
                command("release", "Has a pending withdrawal paid. Its owner can then no longer cancel it.")
                        .params(Release.class)
                        .returns(Payout.class)
                        .example(
                                new Release(17, "Quartz AI", "DE02120300000000202051"),
                                new Payout(17, 1, "USD", AMOUNT, "released", Optional.empty())),
                (caller, request) -> service.transact(books -> release(books, caller, request)));
        api.method(
                command("retry", "Offers a withdrawal again to the banks that have rejected it.")
                        .params(OfWithdrawal.class)
                        .returns(Payout.class)
                        .example(new OfWithdrawal(17), new Payout(17, 1, "USD", AMOUNT, "due", Optional.empty())),
                (_, request) -> service.transact(books -> retry(books, request.withdrawalId())));
        api.method(
                command(
                                "give_up",
                                "Ends a withdrawal that no bank can still pay. The operator then credits its account.")
                        .params(OfWithdrawal.class)
                        .returns(Payout.class)
                        .example(
                                new OfWithdrawal(17),
                                new Payout(17, 1, "USD", AMOUNT, "refunded", Optional.of(LocalDate.of(2027, 1, 15)))),
                (_, request) -> service.transact(books -> giveUp(books, request.withdrawalId())));
    }

    private static MethodSpec<NoParams, String> command(String name, String description) {
        return MethodSpec.command("private/treasury." + name, Access.OPERATOR, description);
    }

    private Payout release(Books books, Caller caller, Release request) {
        long id = request.withdrawalId();
        Optional<WithdrawalView> pending = service.runtime.venue().payments().waiting().stream()
                .filter(waiting -> waiting.withdrawalId() == id)
                .findFirst();
        Optional<Payment> earlier = books.payment(id).filter(payment -> payment.state() != Payment.State.CANCELLED);
        if (earlier.isPresent()) {
            if (pending.isPresent() && !earlier.get().isFor(pending.get())) {
                throw invalid(
                        id,
                        "reuses the number of a released withdrawal that the log has lost; its owner must request it again");
            }
            return view(books, id);
        }
        WithdrawalView withdrawal = pending.orElseThrow(() -> invalid(id, "is not pending"));
        if (Planner.isStopped(service.runtime.venue().accounts().get(withdrawal.accountId()))) {
            throw invalid(id, "is of an account that is restricted, frozen or stopped");
        }
        if (service.runtime
                .venue()
                .isInDefault(service.runtime.venue().accounts().get(withdrawal.accountId()))) {
            throw invalid(id, "is of an account that is in default");
        }
        if (books.settings().banks(withdrawal.currency()).isEmpty()) {
            throw invalid(id, "is in " + withdrawal.currency() + ", for which no bank is configured");
        }
        if (withdrawal.amountMicros() % Books.CENT_MICROS != 0) {
            throw invalid(id, "is not in whole cents, so no bank can pay it");
        }
        books.sql().update("DELETE FROM payment WHERE id = ?", id);
        books.sql()
                .update(
                        "INSERT INTO payment VALUES (?, ?, ?, ?, ?, ?, 'RELEASED', 0, ?, 0)",
                        id,
                        withdrawal.accountId(),
                        withdrawal.currency().name(),
                        withdrawal.amountMicros(),
                        Payment.NAME.seal(books.sql(), request.name(), id),
                        Payment.ADDRESS.seal(
                                books.sql(),
                                payees.resolve(withdrawal.address(), request.address())
                                        .toString(),
                                id),
                        caller.name());
        service.runtime.enqueue(
                books.sql(),
                Long.toString(id),
                commands -> commands.settleWithdrawal(withdrawal.accountId(), id, true, 0, ""));
        return view(books, id);
    }

    private static Payout retry(Books books, long id) {
        Payment payment = payment(books, id);
        // A due one may wait for cash that the remaining banks never get.
        if (payment.state() == Payment.State.FAILED
                || payment.state() == Payment.State.DUE
                        && !books.rejections(payment).isEmpty()) {
            int attempts = books.attempts(id).size();
            if (attempts >= MAX_ATTEMPTS) {
                throw invalid(id, "has been tried too often");
            }
            books.retry(id, attempts);
        }
        return view(books, id);
    }

    private static Payout giveUp(Books books, long id) {
        Payment payment = payment(books, id);
        if (payment.state() == Payment.State.DUE || payment.state() == Payment.State.FAILED) {
            books.setState(id, Payment.State.REFUNDED);
            books.sql().update("UPDATE payment SET refunded_day = ? WHERE id = ?", books.nowMs() / Planner.DAY_MS, id);
            books.post(
                    Books.PAYABLE, Books.EXCHANGE, payment.currency(), payment.micros(), "refund of withdrawal " + id);
        } else if (payment.state() != Payment.State.REFUNDED) {
            throw invalid(id, "is " + Shapes.word(payment.state()) + "; only a due or failed one can be refunded");
        }
        return view(books, id);
    }

    private Liquidity resolve(Caller caller, Resolve request) {
        service.transact(books -> {
            Instruction instruction = books.instruction(request.instructionId())
                    .orElseThrow(() -> ApiException.invalid("instruction_id", "names no instruction"));
            if (request.paid()) {
                new Answers(books).seen(instruction);
            } else if (instruction.state().isInFlight()) {
                takeBack(books, instruction);
                new Answers(books)
                        .failed(instruction, Instruction.State.REJECTED, "failed according to " + caller.name());
            } else if (instruction.state() == Instruction.State.PAID
                    && books.sql().number("SELECT COUNT(*) FROM contradiction WHERE id = ?", instruction.id()) == 0) {
                throw ApiException.invalid("instruction_id", "names an instruction that the bank has paid");
            }
            return books.sql().update("DELETE FROM contradiction WHERE id = ?", instruction.id());
        });
        return service.round();
    }

    /** A bank that has never seen an instruction confirms that too, and its connector would still send the file later. */
    private static void takeBack(Books books, Instruction instruction) {
        Optional<Route> route = books.settings().route(instruction.source());
        try {
            if (route.isPresent()) {
                Mailbox mailbox = new Mailbox(route.get().folder());
                mailbox.prepare();
                mailbox.recall(instruction);
            }
        } catch (IOException e) {
            throw ApiException.invalid("instruction_id", "names an instruction whose file may still be sent: " + e);
        }
    }

    private Liquidity setRoute(SetRoute request) {
        service.transact(books -> {
            Route route = books.settings()
                    .route(request.name())
                    .orElseThrow(() -> ApiException.invalid("name", "names no bank or line"));
            books.set(route.name(), "suspended", !request.up());
            books.set(route.name(), "silent", false);
            books.set(route.name(), "refused_ms", 0);
            return null;
        });
        return service.round();
    }

    private static List<Entry> journal(Books books, Paging paging) {
        return books.sql()
                .query(
                        "SELECT id, time_ms, currency, debit, credit, micros, reference FROM journal WHERE id > ? ORDER BY id LIMIT ?",
                        row -> new Entry(
                                row.getLong(1),
                                row.getLong(2),
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                Shapes.amount(row.getLong(6)),
                                row.getString(7)),
                        paging.afterId().orElse(0L),
                        PAGE);
    }

    private static Payment payment(Books books, long id) {
        return books.payment(id).orElseThrow(() -> invalid(id, "has not been released"));
    }

    private static Payout view(Books books, long id) {
        return Overview.of(payment(books, id));
    }

    private static ApiException invalid(long id, String reason) {
        return ApiException.invalid("withdrawal_id", id + " " + reason);
    }
}
