package org.calx.acceptance.simulator.venue.fairness;

import static org.calx.acceptance.simulator.venue.market.Fields.micros;
import static org.calx.acceptance.simulator.venue.market.Fields.money;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.calx.acceptance.simulator.venue.machines.Machines;
import org.calx.acceptance.simulator.venue.market.Fields;
import org.calx.acceptance.simulator.venue.market.Finance;
import org.calx.acceptance.simulator.venue.money.TaxArea;
import org.calx.acceptance.simulator.venue.rent.GridStore;
import org.calx.acceptance.simulator.venue.rent.Hours;
import org.calx.acceptance.simulator.venue.rent.Mirror;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.JournalFeed;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.money.journal.PostedEntry;
import tools.jackson.databind.JsonNode;

/**
 * No group gains at an honest customer's expense. It looks only at what that customer has left, so the way of a loss does not matter, and
 * the group is everybody else.
 */
final class GainCheck implements Check {
    private static final String CHECK = "loss-never-accepted";

    /** A start or a fault can blur this much of the time that an agent reports. */
    private static final long BLURRED_S = 600;

    private static final long WHOLE_BPS = 10_000;

    private final World world;
    private final Machines machines;
    private final HonestCustomers honest;
    private final Set<Long> tenantPlaces = new TreeSet<>();
    private long acceptedPriceMicros;
    private long acceptedFeesMicros;
    private long lenderFloorMicros;
    private boolean isRecovering;
    private boolean isRepriced;

    GainCheck(World world, Machines machines, HonestCustomers honest) {
        this.world = world;
        this.machines = machines;
        this.honest = honest;
    }

    /** Notes the price and the fees that the tenant is shown when it accepts them. */
    @Override
    public void beforeCall(String method, JsonNode params) {
        honest.find(HonestCustomers.Role.TENANT).ifPresent(tenant -> {
            if ("private/grid.accept_answer".equals(method)) {
                rows(tenant.api().read("private/grid.get_tenders", "").get("tenders"), "own", true).stream()
                        .flatMap(tender -> tender.get("answers").valueStream())
                        .forEach(answer -> acceptedPriceMicros = micros(answer, "price"));
            } else if ("private/grid.release".equals(method)) {
                rows(tenant.api().read("private/grid.get_live_leases", ""), "lease_id", params.get("lease_id"))
                        .forEach(lease -> acceptedFeesMicros += micros(lease, "release_fee"));
            }
        });
    }

    @Override
    public void onEntry(String service, PostedEntry posted) {
        honest.find(HonestCustomers.Role.TENANT).ifPresent(tenant -> machines.store().leases.changes().stream()
                .map(Mirror.Change::after)
                .filter(lease -> lease.accountId == tenant.accountId())
                .forEach(lease -> tenantPlaces.add(lease.place())));
        isRepriced |= honest.find(HonestCustomers.Role.TENANT)
                .filter(this::isClosedOutAtNewPrices)
                .isPresent();
    }

    /** In its provider's declared default, a contract may change to the index. That costs nothing unless list prices have moved. */
    private boolean isClosedOutAtNewPrices(Customer tenant) {
        GridStore store = machines.store();
        return store.contracts
                        .all()
                        .anyMatch(contract -> contract.accountId == tenant.accountId()
                                && store.account(contract.provider.accountId).closeOut != null)
                && !NetValueCheck.standsStill(world.setup(), world.setup().firstDate(), world.today());
    }

    @Override
    public void onStoreBack(String service, List<PostedEntry> lost) {
        isRecovering |= JournalFeed.FINANCE.equals(service);
    }

    @Override
    public void daily() {
        honest.find(HonestCustomers.Role.TENANT).ifPresent(this::checkTenant);
        honest.find(HonestCustomers.Role.LENDER).ifPresent(this::checkLender);
    }

    /** A fixed price is all that a tenant pays, and only for the hours that it got. */
    private void checkTenant(Customer tenant) {
        if (isRepriced) {
            world.tally().excused(CHECK);
            return;
        }
        long gpuS = tenantPlaces.stream().mapToLong(machines::deliveredGpuS).sum()
                + BLURRED_S * (1 + world.incidents().since(tenant.joined()).size());
        long acceptedMicros = Hours.costMicros(acceptedPriceMicros, gpuS) + acceptedFeesMicros;
        Setup setup = world.setup();
        // Through an agent, a provider that registers for VAT adds it to the agreed price.
        long taxBps = "agent".equals(TaxArea.role(setup))
                ? TaxArea.rateBps(setup, TaxArea.country(setup), world.now().getEpochSecond())
                : 0;
        requireAtLeast(tenant, cashGainMicros(tenant), -acceptedMicros - acceptedMicros * taxBps / WHOLE_BPS);
    }

    /** A lender has a claim for all that it has paid. The {@link CollateralCheck} watches what stands behind that claim. */
    private void checkLender(Customer lender) {
        List<JsonNode> loans = rows(Finance.read(lender, "get_loans"), "lender", lender.accountId());
        long gainMicros = cashGainMicros(lender)
                + micros(Fields.sum(loans, "loan/outstanding").add(Fields.sum(loans, "loan/written_off")));
        if (isRecovering) {
            // The operator settles a lost loan outside the venue, so the count starts again from what is recovered.
            lenderFloorMicros = Math.min(0, gainMicros);
            isRecovering = world.quiet().unalignedIds(JournalFeed.FINANCE).contains(lender.accountId());
            world.tally().excused(CHECK);
        } else {
            requireAtLeast(lender, gainMicros, lenderFloorMicros);
        }
    }

    private long cashGainMicros(Customer customer) {
        BigDecimal held = Fields.sum(customer.api().read("private/calx.get_holds", ""), "held");
        return micros(customer.money("equity").add(held).subtract(world.bank().paidIn(customer)));
    }

    private void requireAtLeast(Customer customer, long gainMicros, long minMicros) {
        world.tally().judged(CHECK);
        if (gainMicros < minMicros) {
            world.violate(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    CHECK,
                    "%s has lost %s to others, and has accepted only %s"
                            .formatted(customer, money(-gainMicros), money(-minMicros)));
        }
    }
}
