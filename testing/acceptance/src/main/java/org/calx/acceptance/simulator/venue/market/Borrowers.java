package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.cents;
import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.number;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Trait;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Titles, the loans against them, and pools of those loans. */
record Borrowers(Board board, Finance finance) {
    private static final String WITH_AMOUNT = "'id': %s, 'amount': %s";

    private static final double RISE = 1.04;
    private static final int HEDGE_LOTS = 64;
    private static final Duration BETWEEN_DRAWS = Duration.ofMinutes(30);

    /** About the margin of a future, and well below its stress. */
    private static final double MARGIN_SHARE = 0.1;

    List<Action> actions() {
        return List.of(
                Finance.action(
                                "loan.request",
                                0.45,
                                turn -> asOwner(turn, this::request),
                                "register_titles",
                                "request_loan",
                                "fund_loan",
                                "cancel_loan",
                                "draw")
                        .basic(),
                Finance.action(
                                "loan.serve",
                                0.7,
                                this::serve,
                                "repay",
                                "prepay",
                                "cure",
                                "waive",
                                "bid",
                                "create_pool",
                                "pledge_lease")
                        .basic(),
                Finance.action("loan.stages", 0.08, turn -> asOwner(turn, (borrower, _) -> drawInStages(borrower))),
                Finance.action("loan.hedge", 0.12, this::hedgeOnCredit),
                Finance.action("loan.default", 0.08, this::walkAway),
                Action.of("default.with-cash", 0.04, turn -> asOwner(turn, (borrower, _) -> neglectOneLoan(borrower))),
                Finance.action(
                        "title.give", 0.05, turn -> asOwner(turn, this::giveTitle), "transfer_title", "retire_title"),
                Finance.action(
                        "title.secure",
                        0.12,
                        turn -> inTurn(turn).stream()
                                .filter(each -> !PriceSetters.contracts(each).isEmpty())
                                .map(turn::as)
                                .forEach(this::secureContract),
                        "pledge_titles",
                        "accept_titles"),
                Action.of("finance.stop-paying", 0.06, turn -> turn.customer().allow("finance", BigDecimal.ZERO))
                        .by(Trait.PROFIT_SEEKING));
    }

    /** The present customers, from the one whose turn it is. Few have machines or loans, so the first who has any acts. */
    static List<Customer> inTurn(Turn turn) {
        List<Customer> all = new ArrayList<>(
                turn.world().customers().stream().filter(Customer::isPresent).toList());
        Collections.rotate(all, -all.indexOf(turn.customer()));
        return all;
    }

    private void asOwner(Turn turn, BiConsumer<Turn, List<JsonNode>> body) {
        for (Customer customer : inTurn(turn)) {
            List<JsonNode> free = rows(titles(customer, board.model()), "loan_id", "");
            if (!free.isEmpty()) {
                body.accept(turn.as(customer), free);
                return;
            }
        }
    }

    /** Registers the customer's machines, and lists its titles to a model. */
    static List<JsonNode> titles(Customer customer, String model) {
        for (JsonNode statement : customer.api().read("private/grid.get_title_statements", "")) {
            if (text(statement, "statement").contains(model)) {
                customer.api().attempt("private/finance.register_titles", statement);
            }
        }
        return rows(Finance.read(customer, "get_titles"), "model", model);
    }

    private void request(Turn turn, List<JsonNode> titles) {
        int gpus = sum(turn.chance(0.3) ? titles : titles.subList(0, 1), "gpus").intValue();
        String ratio = turn.pick(List.of("ltv", "dscr", "hedge"));
        String covenant = covenant(
                ratio, turn.amount(0.01, 0.6), turn.random().nextInt(1, 5), turn.pick(List.of("default", "trap_cash")));
        BigDecimal line = "hedge".equals(ratio) ? turn.amount(1_000, 20_000) : BigDecimal.ZERO;
        JsonNode loan = request(turn, gpus, line, covenant);
        finance.answer(turn, loan, "cancel_loan", lender -> {
            start(turn, lender, loan);
            if (turn.chance(0.6)) {
                pool(lender);
            }
        });
    }

    private static String covenant(String ratio, Number limit, int cureDays, String consequence) {
        return "{'ratio': '%s', 'limit': %s, 'first_month': %s, 'window_months': 1, 'cure_days': %s, 'consequence': '%s'}"
                .formatted(ratio, limit, "dscr".equals(ratio) ? 1 : 0, cureDays, consequence);
    }

    private JsonNode request(Turn turn, int gpus, BigDecimal line, String covenant) {
        BigDecimal commitment = turn.amount(500.0 * gpus, 8_000.0 * gpus);
        return finance.command(
                turn,
                "request_loan",
                "'terms': {'model': '%s', 'gpus': %d, 'commitment': %s, 'rate': %s, 'months': %d, 'running_cost': 0.3, 'reserve_months': %d,"
                        + " 'sweep_share': %s, 'grace_days': %d, 'hedge_lots': %d, 'hedge_line': %s, 'covenants': [%s]}",
                board.model(),
                gpus,
                commitment,
                turn.amount(0.05, 0.3),
                turn.random().nextInt(2, 37),
                turn.random().nextInt(2),
                turn.amount(0.1, 1),
                turn.random().nextInt(1, 6),
                gpus * line.signum(),
                line,
                covenant);
    }

    private void start(Turn borrower, Turn lender, JsonNode loan) {
        BigDecimal commitment = decimal(loan, "terms/commitment");
        finance.act(lender, "fund_loan", loan);
        finance.command(
                borrower,
                "draw",
                WITH_AMOUNT,
                loan.get("id"),
                borrower.chance(0.7) ? commitment : part(borrower, commitment));
    }

    /** Draws a loan in two parts, between which a store may be copied. Its lender then pools it. */
    private void drawInStages(Turn borrower) {
        borrower.other().map(borrower::as).ifPresent(lender -> {
            JsonNode loan = request(borrower, 1, BigDecimal.ZERO, covenant("ltv", 1, 1, "trap_cash"));
            BigDecimal commitment = decimal(loan, "terms/commitment");
            BigDecimal first = part(borrower, commitment);
            finance.act(lender, "fund_loan", loan);
            pay(borrower, "draw", loan, first);
            borrower.world().later(BETWEEN_DRAWS, "drawing the rest", () -> {
                pay(borrower, "draw", loan, commitment.subtract(first));
                pool(lender);
            });
        });
    }

    /** The lender guarantees the stress, and the borrower sells futures until its margin takes all cash. A dearer trade then draws on the hedge line. */
    private void hedgeOnCredit(Turn turn) {
        if (!board.isOpen() || board.months().isEmpty()) {
            return;
        }
        asOwner(turn, (borrower, _) -> borrower.other().map(turn::as).ifPresent(lender -> {
            start(
                    borrower,
                    lender,
                    request(borrower, 1, turn.amount(5_000, 50_000), covenant("hedge", 1, 1, "trap_cash")));
            String month = board.months().get(2);
            BigDecimal price = board.price(month, 1);
            double value = price.doubleValue() * HEDGE_LOTS * Board.HOURS_PER_LOT;
            turn.world().bank().deposit(lender.customer(), cents(2 * value));
            Guarantors.set(lender, borrower.customer(), cents(value));
            new Insurers(board, finance).tieUpCash(borrower, cents(value * MARGIN_SHARE));
            IntStream.iterate(HEDGE_LOTS, lots -> lots > 0, lots -> lots / 2).forEach(lots -> turn.world()
                    .guard(
                            "hedging",
                            () -> Board.against(
                                    lender,
                                    month,
                                    -lots,
                                    price,
                                    () -> Board.order(borrower, month, -lots, price, Board.IMMEDIATE))));
            BigDecimal dearer = board.price(month, RISE);
            inTurn(lender).stream()
                    .skip(1)
                    .filter(each -> each != borrower.customer())
                    .findFirst()
                    .map(turn::as)
                    .ifPresent(third -> Board.against(
                            third,
                            month,
                            2 * HEDGE_LOTS,
                            dearer,
                            () -> Board.order(lender, month, 2 * HEDGE_LOTS, dearer, Board.IMMEDIATE)));
        }));
    }

    /** Takes loans whose covenant cannot be met, and leaves their lenders too little cash to share. */
    private void walkAway(Turn turn) {
        asOwner(turn, (borrower, titles) -> {
            titles.stream().limit(2).forEach(_ -> borrower.other()
                    .map(turn::as)
                    .ifPresent(lender -> start(
                            borrower,
                            lender,
                            request(borrower, 1, BigDecimal.ZERO, covenant("ltv", 0, 1, "default")))));
            new Insurers(board, finance).tieUpCash(borrower, turn.amount(100, 2_000));
            borrower.customer().allow("finance", BigDecimal.ZERO);
        });
    }

    /** Takes a sound loan and one whose covenant cannot be met, and lets nothing be collected although it has the cash for both. */
    private void neglectOneLoan(Turn borrower) {
        borrower.other().map(borrower::as).ifPresent(lender -> {
            start(borrower, lender, request(borrower, 1, BigDecimal.ZERO, covenant("ltv", 1, 1, "trap_cash")));
            start(borrower, lender, request(borrower, 1, BigDecimal.ZERO, covenant("ltv", 0, 1, "default")));
            borrower.customer().allow("finance", BigDecimal.ZERO);
        });
    }

    private static BigDecimal part(Turn turn, BigDecimal amount) {
        return cents(amount.doubleValue() * turn.random().nextDouble(0.1, 0.9));
    }

    /** Titles that secure a contract are listed as a loan without interest, which needs no care before a default. */
    private void serve(Turn turn) {
        inTurn(turn).stream()
                .flatMap(customer -> turn
                        .any(
                                rows(Finance.read(customer, "get_loans"), "state", "requested", "active", "defaulted")
                                        .stream()
                                        .filter(loan ->
                                                number(loan, "terms/rate") > 0 || is(loan, "state", "defaulted"))
                                        .toList())
                        .stream())
                .findFirst()
                .ifPresent(loan -> {
                    boolean isBreached = !rows(loan.get("covenants"), "state", "breached", "uncured")
                            .isEmpty();
                    if (is(loan, "state", "requested")) {
                        finance.act(turn, "fund_loan", loan);
                    } else if (loan.hasNonNull("auction") && turn.chance(0.8)) {
                        pay(
                                turn,
                                "bid",
                                loan,
                                cents(1
                                        + number(loan, "auction/min_bid")
                                                * turn.random().nextDouble(1, 1.3)));
                    } else if (turn.chance(0.3)) {
                        party(turn, loan, "lender").ifPresent(lender -> {
                            if (isBreached) {
                                finance.act(lender, "waive", loan);
                            } else {
                                pool(lender);
                            }
                        });
                    } else {
                        party(turn, loan, "borrower").ifPresent(borrower -> {
                            if (isBreached && turn.chance(0.4)) {
                                pay(borrower, "cure", loan, part(turn, decimal(loan, "loan/outstanding")));
                            } else {
                                manage(borrower, loan);
                            }
                        });
                    }
                });
    }

    private static Optional<Turn> party(Turn turn, JsonNode loan, String role) {
        return turn.world()
                .customer(whole(loan, role))
                .filter(Customer::isPresent)
                .map(turn::as);
    }

    private void pay(Turn turn, String method, JsonNode loan, BigDecimal amount) {
        finance.command(turn, method, WITH_AMOUNT, loan.get("id"), amount);
    }

    private void manage(Turn borrower, JsonNode loan) {
        if (number(loan, "undrawn") > 0 && borrower.chance(0.5)) {
            finance.command(borrower, "draw", WITH_AMOUNT, loan.get("id"), decimal(loan, "undrawn"));
        } else if (borrower.chance(0.3)) {
            RentSellers.anyStatement(borrower)
                    .ifPresent(lease ->
                            finance.command(borrower, "pledge_lease", "'id': %s, 'lease': %s", loan.get("id"), lease));
        } else if (borrower.chance(0.3)) {
            finance.act(borrower, "prepay", loan);
        } else {
            BigDecimal amount = part(borrower, payoff(borrower, loan));
            finance.command(borrower, "repay", WITH_AMOUNT, loan.get("id"), amount);
        }
    }

    private static BigDecimal payoff(Turn borrower, JsonNode loan) {
        return decimal(borrower.call("private/finance.get_payoff", "'id': %s", loan.get("id")), "payoff");
    }

    /** A thin junior class earns more than its balance, so the collateral of a borrower of its units runs out. */
    private void pool(Turn lender) {
        List<JsonNode> loanIds =
                rows(
                                Finance.read(lender.customer(), "get_loans"),
                                "lender",
                                lender.customer().accountId())
                        .stream()
                        .filter(loan -> is(loan, "state", "active") && !loan.hasNonNull("pool_id"))
                        .filter(loan -> micros(loan, "undrawn") == 0 && micros(loan, "loan/outstanding") > 0)
                        .map(loan -> loan.get("id"))
                        .toList();
        if (loanIds.isEmpty()) {
            return;
        }
        BigDecimal junior = lender.chance(0.5) ? new BigDecimal("0.002") : lender.amount(0.1, 0.5);
        JsonNode pool = finance.command(
                lender,
                "create_pool",
                "'loan_ids': %s, 'terms': {'tranches': [{'share': %s, 'rate': 0.03}, {'share': %s, 'rate': 0.05}], 'fee': 0.01,"
                        + " 'sequential_loss': %s, 'enforcement_loss': %s}",
                loanIds,
                BigDecimal.ONE.subtract(junior),
                junior,
                lender.amount(0.05, 0.6),
                lender.amount(0.3, 1));
        rows(Investors.holdings(lender.customer()), "symbol", text(pool, "report/classes/1/symbol"))
                .forEach(holding -> new UnitLenders(finance).lend(lender, holding));
    }

    private void giveTitle(Turn turn, List<JsonNode> titles) {
        JsonNode id = turn.pick(titles).get("title_id");
        turn.other()
                .filter(_ -> turn.chance(0.5))
                .ifPresentOrElse(
                        other -> finance.command(
                                turn,
                                "transfer_title",
                                "'title_id': %s, 'to_account': %d, 'reference': 'sold'",
                                id,
                                other.accountId()),
                        () -> turn.call("private/finance.retire_title", "'title_id': %s", id));
    }

    private void secureContract(Turn turn) {
        List<JsonNode> titles = rows(titles(turn.customer(), board.model()), "loan_id", "");
        turn.any(PriceSetters.contracts(turn.customer()))
                .filter(_ -> !titles.isEmpty())
                .ifPresent(contract -> {
                    JsonNode statement = turn.call(
                            "private/grid.get_contract_statement", "'contract_id': %s", contract.get("contract_id"));
                    JsonNode loan = finance.command(
                                    turn,
                                    "pledge_titles",
                                    "'contract': %s, 'model': '%s', 'gpus': %s, 'amount': %s",
                                    statement,
                                    board.model(),
                                    turn.pick(titles).get("gpus"),
                                    turn.amount(2_000, 60_000))
                            .get("loan");
                    party(turn, loan, "lender").ifPresent(other -> finance.act(other, "accept_titles", loan));
                });
    }

    /** Repays the customer's loans and gives up its titles. */
    void leave(Turn turn) {
        List<JsonNode> loans = rows(
                Finance.read(turn.customer(), "get_loans"),
                "borrower",
                turn.customer().accountId());
        rows(loans, "state", "requested").forEach(loan -> finance.act(turn, "cancel_loan", loan));
        rows(loans, "state", "active", "defaulted").forEach(loan -> finance.act(turn, "prepay", loan));
        Finance.read(turn.customer(), "get_titles")
                .forEach(title -> turn.call("private/finance.retire_title", "'title_id': %s", title.get("title_id")));
    }
}
