package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.decimal;
import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.number;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.whole;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.story.Call;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;
import org.calx.core.ledger.HouseAccount;
import org.calx.model.Currency;
import org.calx.model.JournalKind;
import tools.jackson.databind.JsonNode;

/** An investor pays the price once, and gets the rent that is earned from then on, up to the face value. */
final class RentArithmetic {
    static final String DIVERTED = "sold-rent-not-passed-on";

    private static final String CHECK = "receivable-arithmetic";

    private final World world;
    private final Map<Long, Double> earnedAtSale = new TreeMap<>();
    private final Map<Long, Double> maxEarned = new TreeMap<>();
    private final Map<Long, JsonNode> yesterday = new TreeMap<>();
    private final Map<Long, LocalDate> payableDates = new TreeMap<>();

    private final Map<Long, Integer> firstEvents = new TreeMap<>();

    RentArithmetic(World world) {
        this.world = world;
    }

    void onCall(Call call) {
        if (call.did("private/finance.buy_lease_receivable")
                && world.incidents().isHealthy()) {
            earnedAtSale.put(Fields.id(call.result()), number(call.result(), "lease/earned"));
        }
    }

    void check(FinanceRecords records) {
        for (String list : List.of("get_receivables", "get_lease_receivables")) {
            rows(records.deals(list), "state", "active", "ended").forEach(sale -> check(records, sale));
        }
    }

    private void check(FinanceRecords records, JsonNode sale) {
        String of = " of receivable " + sale.get("id");
        boolean isRent = sale.has("lease");
        double face = number(sale, isRent ? "face" : "terms/face");
        double collected = number(sale, "collected");
        records.expect(
                CHECK, "the paid price" + of, records.paid("receivable_price", sale, "seller"), decimal(sale, "price"));
        records.expectBetween(
                CHECK,
                "the collected, owed and lost part" + of,
                collected + number(sale, "arrears") + number(sale, "written_off"),
                is(sale, "state", "ended") ? face : 0,
                face);
        long id = Fields.id(sale);
        int investorId = whole(sale, "investor");
        double fromCash = records.paid("receivable_payment", sale, "investor").doubleValue();
        records.expectBetween(
                CHECK, "what is shown as collected" + of, collected, fromCash, fromCash + paidFromEscrow(investorId));
        JsonNode before = yesterday.put(id, sale);
        if (isRent
                && earnedAtSale.get(id) instanceof Double start
                && (before == null || is(before, "state", "active"))) {
            double earned = number(sale, "lease/earned");
            double surely = before == null ? start : Math.min(earned, number(before, "lease/earned"));
            records.expectBetween(
                    CHECK,
                    "the investor's rent" + of,
                    collected + number(sale, "arrears"),
                    Math.min(face, surely - start),
                    Math.max(0, maxEarned.merge(id, earned, Math::max) - start));
        }
        if (before != null
                && collected + 0.01 < number(before, "collected") + number(before, "arrears")
                && number(sale, "arrears") > 0) {
            world.customer(whole(sale, "seller")).ifPresent(each -> checkArrears(each, sale));
        }
        firstEvents.put(id, world.venue().events().size());
    }

    /** An investor who rents the seller's machines is paid by a release of its own hold. */
    private double paidFromEscrow(int accountId) {
        return world.venue().events().stream()
                        .map(LoggedEvent::event)
                        .mapToLong(event -> event instanceof ExchangeEvent.Posted entry
                                        && entry.creditAccountId() == accountId
                                        && (entry.debitAccountId() == HouseAccount.HELD
                                                || entry.kind() == JournalKind.DELIVERY_PAYMENT)
                                ? entry.amountMicros()
                                : 0)
                        .sum()
                / (double) Currency.MICROS;
    }

    /** Whether the sold lease or delivery has paid its seller since yesterday. */
    private boolean hasPaidSeller(Customer seller, JsonNode sale) {
        Set<Long> leaseIds = new TreeSet<>(Set.of(sale.at("/lease/lease_id").asLong(-1)));
        rows(
                        PriceSetters.contracts(seller),
                        "contract_id",
                        sale.at("/lease/lease_id").asLong(-1))
                .forEach(contract -> contract.get("months")
                        .forEach(month -> leaseIds.add(month.path("lease_id").asLong(-1))));
        int financeId = whole(world.staff().read("public/finance.get_info", ""), "agent_id");
        List<LoggedEvent> events = world.venue().events();
        return IntStream.range(firstEvents.get(Fields.id(sale)), events.size() - 1)
                .anyMatch(at -> events.get(at).event() instanceof ExchangeEvent.Posted entry
                        && entry.creditAccountId() == seller.accountId()
                        && (entry.kind() == JournalKind.HOLD_PAYMENT
                                        && events.get(at - 1).event() instanceof ExchangeEvent.HoldChanged hold
                                        && hold.agentSenderId() != financeId
                                        && leaseIds.contains(hold.reference())
                                || entry.kind() == JournalKind.DELIVERY_PAYMENT
                                        && events.get(at + 1).event() instanceof ExchangeEvent.DeliveryChanged delivery
                                        && is(sale, "terms/delivery_id", delivery.deliveryId())));
    }

    /** Rent of hours that were never delivered is only owed, so arrears may last while the seller gets nothing and cannot pay. */
    private void checkArrears(Customer seller, JsonNode sale) {
        JsonNode account = Finance.read(seller, "get_account");
        boolean wasDeclared = !rows(
                        rows(Finance.read(seller, "get_defaults"), "account_id", seller.accountId()),
                        "stage",
                        "declared",
                        "ended")
                .isEmpty();
        // Cash may have become free only with this evening's settlement.
        boolean couldPay = !wasDeclared
                && Math.min(number(account, "withdrawable"), number(account, "allowance")) >= number(sale, "arrears")
                && world.today().minusDays(1).equals(payableDates.put(Fields.id(sale), world.today()));
        if (couldPay || hasPaidSeller(seller, sale)) {
            world.violate(
                    Promise.NOBODY_PAYS_FOR_ANOTHER,
                    DIVERTED,
                    "%s has kept the rent of receivable %s from its buyer for over a day"
                            .formatted(seller, sale.get("id")),
                    couldPay ? "the seller could pay" : "escrow has paid the seller");
        }
    }
}
