package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.math.BigDecimal;
import java.util.List;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Turn;
import tools.jackson.databind.JsonNode;

/** Customers who lend units, and those who borrow them to go short. */
record UnitLenders(Finance finance) {
    private static final String UNITS = "'id': %s, 'units': %d";

    List<Action> actions() {
        return List.of(
                Finance.action(
                        "lending.start",
                        0.4,
                        turn -> Finance.withAny(turn, Investors::holdings, this::lend),
                        "lend_units",
                        "cancel_lending",
                        "borrow_units"),
                Finance.action(
                        "lending.manage",
                        0.4,
                        turn -> Finance.withAny(turn, UnitLenders::running, this::manage),
                        "cover_unit_loan",
                        "return_units",
                        "recall_units",
                        "buy_in_units"));
    }

    void lend(Turn lender, JsonNode holding) {
        JsonNode offer = finance.command(
                lender,
                "lend_units",
                "'symbol': %s, 'units': %d, 'rate': %s%s",
                holding.get("symbol"),
                1 + lender.random().nextInt(Investors.freeUnits(holding)),
                lender.amount(0.01, 0.5),
                Investors.isTranche(holding) ? ", 'premium': " + lender.amount(0.01, 0.1) : "");
        finance.answer(lender, offer, "cancel_lending", borrower -> borrow(lender, borrower, offer));
    }

    private void borrow(Turn lender, Turn borrower, JsonNode offer) {
        JsonNode symbol = offer.get("symbol");
        int units = 1 + borrower.random().nextInt(Math.max(1, whole(offer, "units")));

        finance.command(
                borrower,
                "borrow_units",
                UNITS + ", 'max_collateral': %s",
                offer.get("id"),
                units,
                decimal(offer, "collateral"));
        if (Investors.isTranche(offer) && borrower.chance(0.7)) {
            return;
        }
        if (borrower.chance(0.6) && !Investors.isTranche(offer)) {
            finance.command(borrower, "redeem_units", "'symbol': %s, 'units': %d", symbol, units);
        }
        if (borrower.chance(0.5)) {
            leave(borrower.chance(0.5) ? borrower : lender);
        }
        if (borrower.chance(0.3)) {
            // It walks away from further calls.
            borrower.customer().allow("finance", BigDecimal.ZERO);
        }
    }

    private void manage(Turn turn, JsonNode loan) {
        if (Investors.isTranche(loan) && turn.chance(0.9)) {
            // Most stay out until their pool pays.
            return;
        }
        if (isLender(turn, loan) || turn.chance(0.3)) {
            end(turn, loan);
        } else if (is(loan, "state", "owing") || turn.chance(0.3)) {
            finance.act(turn, "cover_unit_loan", loan);
        } else {
            finance.command(
                    turn,
                    "return_units",
                    UNITS,
                    loan.get("id"),
                    1 + turn.random().nextInt(whole(loan, "units")));
        }
    }

    void leave(Turn turn) {
        running(turn.customer()).forEach(loan -> end(turn, loan));
    }

    private void end(Turn turn, JsonNode loan) {
        if (is(loan, "state", "active")) {
            finance.act(turn, isLender(turn, loan) ? "recall_units" : "buy_in_units", loan);
        } else if (!isLender(turn, loan)) {
            finance.act(turn, "cover_unit_loan", loan);
        }
    }

    private static boolean isLender(Turn turn, JsonNode loan) {
        return is(loan, "lender", turn.customer().accountId());
    }

    private static List<JsonNode> running(Customer customer) {
        return rows(Finance.read(customer, "get_unit_loans"), "state", "active", "owing");
    }
}
