package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.number;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Each evening, customers compare the finance service's holds and payments with what they have agreed to. */
final class FinanceAudit implements Check {
    private static final String SERVICE = "service-finance";
    private static final String COVER = "cover-arithmetic";
    private static final double HOURS_ROUNDING = 0.05;

    private final World world;
    private final Board board;
    private final Finance finance;
    private LoanArithmetic loans;
    private RentArithmetic rent;
    private FundArithmetic funds;
    private Collection<JsonNode> movements = List.of();
    private boolean hasLostStore;

    FinanceAudit(World world, Board board, Finance finance) {
        this.world = world;
        this.board = board;
        this.finance = finance;
        forget();
    }

    private void forget() {
        loans = new LoanArithmetic(world);
        rent = new RentArithmetic(world);
        funds = new FundArithmetic(world, board);
    }

    /** What a recovery loses is for the checks of recovery. This one starts again from what the service then says. */
    @Override
    public void onIncident(Incident incident) {
        if (incident.lostSince().isBefore(incident.start())) {
            hasLostStore |= SERVICE.equals(incident.target());
            forget();
            // Those of customers who have left cannot be read again.
            movements = movements.stream()
                    .filter(each -> !incident.erased(SERVICE, incident.lostSince())
                            || each.get("time_s").asLong()
                                    < incident.lostSince().getEpochSecond())
                    .toList();
        }
    }

    @Override
    public void onCall(Call call) {
        if ((call.did("private/finance.fund_loan") || call.did("private/finance.request_loan"))
                && is(call.result(), "state", "requested")
                && call.result().hasNonNull("collateral_value")
                && number(call.result(), "terms/commitment") > number(call.result(), "collateral_value")) {
            world.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    "pledged-above-value",
                    "GPUs secure more than they are worth: " + call.result());
        }
        if (call.did("private/withdraw")
                && call.customer() != null
                && !call.customer().isPresent()
                && finance.isUsed()
                && world.incidents().isHealthy()) {
            // The account may be closed by the evening.
            movements = new FinanceRecords(world, movements).movements();
        }
        loans.onCall(call);
        rent.onCall(call);
    }

    @Override
    public void daily() {
        if (!finance.isUsed() || hasLostStore) {
            return;
        }
        FinanceRecords records = new FinanceRecords(world, movements);
        movements = records.movements();
        checkConsents();
        loans.check(records);
        rent.check(records);
        funds.check(records);
        new UnitLoanArithmetic(world, board).check(records);
        rows(records.deals("get_policies"), "state", "active", "ended").forEach(policy -> checkPolicy(records, policy));
        rows(records.deals("get_swaps"), "state", "ended").forEach(swap -> checkSwap(records, swap));
        checkHeld(records);
    }

    private void checkConsents() {
        List<Finance.Consent> unused = new ArrayList<>(finance.consents());
        unused.sort(Comparator.comparing(Finance.Consent::min).reversed());
        for (JsonNode movement : rows(movements, "state", "done")) {
            if (FinanceRecords.isPayment(movement)
                    ? is(movement, "purpose", "units", "unit_bid")
                    : is(
                            movement,
                            "purpose",
                            "funding",
                            "cure",
                            "prepayment",
                            "bid",
                            "receivable_price",
                            "collateral",
                            "creation")) {
                BigDecimal amount = decimal(movement, "amount");
                unused.stream()
                        .filter(consent -> amount.compareTo(consent.min()) >= 0
                                && amount.compareTo(consent.max()) <= 0
                                && is(movement, "purpose", consent.purpose())
                                && is(movement, "document_id", consent.documentId())
                                && is(movement, "from_account", consent.accountId()))
                        .findFirst()
                        .ifPresentOrElse(
                                unused::remove,
                                () -> world.violate(
                                        Promise.QUOTE_IS_KEPT,
                                        "amount-not-agreed",
                                        "the payer has not agreed to " + movement));
            }
        }
    }

    private void checkPolicy(FinanceRecords records, JsonNode policy) {
        String of = " of policy " + policy.get("id");
        records.expect(
                COVER, "the paid premium" + of, records.paid("premium", policy, "insurer"), decimal(policy, "premium"));
        records.expect(COVER, "the paid claim" + of, records.paid("claim", policy, "holder"), decimal(policy, "paid"));
        JsonNode put = policy.at("/terms/put");
        if (put.isObject() && is(policy, "state", "ended")) {
            BigDecimal fixing = board.fixings()
                    .ceilingEntry(LocalDate.parse(text(put, "expiry")))
                    .getValue();
            records.expect(
                    COVER,
                    "the claim" + of,
                    decimal(policy, "paid"),
                    decimal(put, "strike").subtract(fixing).max(BigDecimal.ZERO).multiply(decimal(put, "gpus")));
        }
    }

    private void checkSwap(FinanceRecords records, JsonNode swap) {
        JsonNode terms = swap.get("terms");
        double mean =
                board.meanFixing(LocalDate.parse(text(terms, "first_day")), LocalDate.parse(text(terms, "last_day")));
        double hours =
                Math.clamp(number(swap, "gpu_hours"), number(terms, "min_gpu_hours"), number(terms, "max_gpu_hours"));
        double gain = Double.isNaN(mean)
                ? 0
                : hours
                        * Math.clamp(mean - number(terms, "price"), -number(terms, "cap"), number(terms, "cap"))
                        * (is(terms, "side", "buy") ? 1 : -1);
        records.expectBetween(
                COVER,
                "the holder's gain from swap " + swap.get("id"),
                records.paid("swap", swap, "holder")
                        .subtract(records.paid("swap", swap, "counterparty"))
                        .doubleValue(),
                gain - HOURS_ROUNDING,
                gain + HOURS_ROUNDING);
    }

    /** What the exchange holds for the service is what its open deals show. Only a hedge line's rest is not shown. */
    private void checkHeld(FinanceRecords records) {
        JsonNode agentId = world.staff().read("public/finance.get_info", "").get("agent_id");
        double held = 0;
        double shown = 0;
        double named = 0;
        for (Customer customer : records.users()) {
            named += world.incidents()
                    .exceptions()
                    .held("finance", customer.accountId())
                    .doubleValue();
            held += sum(
                            rows(
                                    rows(customer.api().read("private/calx.get_holds", ""), "agent_id", agentId),
                                    "currency",
                                    world.setup().currency()),
                            "held")
                    .doubleValue();
            shown += sum(Finance.read(customer, "get_holdings"), "investing").doubleValue();
        }
        for (JsonNode loan : records.deals("get_loans")) {
            shown += number(loan, "undrawn")
                    + number(loan, "reserve")
                    + number(loan, "swept")
                    + loan.at("/auction/best_bid").asDouble(0);
        }
        for (JsonNode policy : rows(records.deals("get_policies"), "state", "offered", "active")) {
            shown += is(policy, "state", "offered")
                    ? number(policy, "premium")
                    : number(policy, "quote/collateral") - number(policy, "paid");
        }
        for (JsonNode swap : rows(records.deals("get_swaps"), "state", "offered", "active")) {
            shown += number(swap, "collateral") * (is(swap, "state", "active") ? 2 : 1);
        }
        shown += sum(rows(records.deals("get_unit_loans"), "state", "active"), "collateral")
                .doubleValue();
        shown += records.deals("get_bids").stream()
                .mapToDouble(bid -> number(bid, "units") * number(bid, "price"))
                .sum();
        shown += records.deals("get_pools").stream()
                .mapToDouble(pool -> loans.checkPool(records, pool))
                .sum();
        double lines = sum(rows(records.deals("get_loans"), "state", "active"), "terms/hedge_line")
                .doubleValue();
        if (rows(movements, "state", "sent", "rejected").stream()
                .noneMatch(each -> FinanceRecords.isPayment(each) || is(each, "state", "sent"))) {
            records.expectBetween(
                    "finance-holds",
                    "what the finance service holds beyond its deals",
                    held - shown,
                    -named,
                    lines + named);
        }
    }
}
