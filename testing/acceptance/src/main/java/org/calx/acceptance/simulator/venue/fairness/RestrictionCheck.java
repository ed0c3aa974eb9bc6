package org.calx.acceptance.simulator.venue.fairness;

import static org.calx.acceptance.simulator.venue.market.Fields.rows;

import java.util.List;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.LoggedEvent;
import org.calx.acceptance.simulator.venue.market.Finance;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.api.event.ExchangeEvent;
import org.calx.model.AccountStatus;

/** A customer who does nothing wrong is never restricted, frozen, stopped from trading or put in default, not even for a moment. */
final class RestrictionCheck implements Check {
    private static final String CHECK = "honest-customer-restricted";

    private final World world;
    private final HonestCustomers honest;
    private int readEvents;

    RestrictionCheck(World world, HonestCustomers honest) {
        this.world = world;
        this.honest = honest;
    }

    @Override
    public void onIncident(Incident incident) {
        readLog();
    }

    /** After a loss of data, the venue stops an account until the operator has settled its lost payments. */
    @Override
    public void afterRepair(Incident incident) {
        if (incident.losesData()) {
            readEvents = world.venue().events().size();
        }
    }

    @Override
    public void afterRound() {
        readLog();
    }

    @Override
    public void daily() {
        readLog();
        for (Customer customer : customers()) {
            world.tally().judged(CHECK);
            rows(Finance.read(customer, "get_defaults"), "account_id", customer.accountId())
                    .forEach(open -> report(customer, "default " + open.get("id")));
        }
    }

    private void readLog() {
        List<LoggedEvent> events = world.venue().events();
        List<Customer> customers = customers();
        while (readEvents < events.size()) {
            ExchangeEvent event = events.get(readEvents++).event();
            customers.stream()
                    .filter(customer -> restricts(event, customer.accountId()))
                    .forEach(customer -> report(customer, event));
        }
    }

    private static boolean restricts(ExchangeEvent event, int accountId) {
        return switch (event) {
            case ExchangeEvent.AccountStatusSet set ->
                set.accountId() == accountId && set.status() != AccountStatus.ACTIVE;
            case ExchangeEvent.KillSwitchSet set -> set.accountId() == accountId && set.byVenue();
            case ExchangeEvent.DefaultDeclared declared -> declared.accountId() == accountId;
            default -> false;
        };
    }

    private List<Customer> customers() {
        return Stream.of(HonestCustomers.Role.values())
                .flatMap(role -> honest.find(role).stream())
                .toList();
    }

    private void report(Customer customer, Object restriction) {
        world.violate(Promise.WAY_OUT, CHECK, customer + " has done nothing wrong, but is stopped by " + restriction);
    }
}
