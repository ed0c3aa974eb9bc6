package org.calx.acceptance.simulator.venue.money;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.calx.acceptance.simulator.venue.story.Action;
import org.calx.acceptance.simulator.venue.story.Area;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Setup;
import org.calx.acceptance.simulator.venue.story.Turn;
import org.calx.acceptance.simulator.venue.story.World;
import tools.jackson.databind.JsonNode;

/** Venues with VAT whose rate changes in mid-story, and customers in several countries. */
public final class TaxArea implements Area {
    private static final long FIRST_BPS = 1_900;
    private static final long RAISED_BPS = 2_500;
    private static final long FRANCE_BPS = 2_000;
    private static final long CHINA_BPS = 600;

    private static final List<String> STATUSES = List.of(
            "'country': 'DE', 'tax_id': 'DE111111111'",
            "'country': 'FR', 'tax_id': 'FR32123456789'",
            "'country': 'CN', 'tax_id': '91310000000000000X'",
            "'country': 'DE'",
            "'country': 'FR'",
            "'country': 'US'");

    /** The venue's role; empty if it states no tax. */
    public static String role(Setup setup) {
        List<String> roles = List.of("", "agent", "principal");
        return setup.isChina() ? "principal" : roles.get(setup.random("tax").nextInt(roles.size()));
    }

    /** Returns the venue's own country. */
    public static String country(Setup setup) {
        return setup.isChina() ? "CN" : "DE";
    }

    /** Returns when the venue's rate rises, if it does. */
    public static OptionalLong rateChangeS(Setup setup) {
        return setup.isChina() || role(setup).isEmpty()
                ? OptionalLong.empty()
                : OptionalLong.of(TimeUnit.DAYS.toSeconds(changeDate(setup).toEpochDay()));
    }

    private static LocalDate changeDate(Setup setup) {
        return setup.firstDate().plusDays(setup.days() / 2);
    }

    /** Returns the rate that the venue states for a country at a time, in hundredths of a percent; 0 if it states none. */
    public static long rateBps(Setup setup, String country, long timeS) {
        if (rateChangeS(setup).isEmpty()) {
            return setup.isChina() && "CN".equals(country) ? CHINA_BPS : 0;
        }
        return switch (country) {
            case "DE" -> timeS < rateChangeS(setup).getAsLong() ? FIRST_BPS : RAISED_BPS;
            case "FR" -> FRANCE_BPS;
            default -> 0;
        };
    }

    @Override
    public void configure(Setup setup) {
        if (!setup.isChina() && !role(setup).isEmpty()) {
            setup.addSetting(
                    "vat { role = %s, country = DE, rate = 0.19, changes { %s = 0.25 }, countries.FR.rate = 0.2 }"
                            .formatted(role(setup), changeDate(setup)));
            setup.addSetting("vat.seller { name = Venue, address = Berlin, tax-id = DE123456789 }");
        }
    }

    @Override
    public List<Action> actions() {
        return List.of(
                Action.of("tax.details", 0.5, TaxArea::setDetails, "private/grid.set_billing_details"),
                Action.of(
                        "tax.papers",
                        0.2,
                        TaxArea::issue,
                        "private/grid.issue_open_papers",
                        "private/records.issue_open_papers",
                        "private/grid.record_provider_tax"));
    }

    private static void payProviders(Turn turn) {
        for (JsonNode owed : turn.world().staff().call("private/grid.get_provider_tax", "")) {
            if (owed.get("amount").decimalValue().signum() > 0) {
                turn.world()
                        .staff()
                        .call(
                                "private/grid.record_provider_tax",
                                "'account_id': %s, 'amount': %s, 'reference': '%s'",
                                owed.get("account_id"),
                                owed.get("amount"),
                                turn.world().today() + " " + owed.get("amount"));
            }
        }
    }

    /** Has a customer state any country, as a business or as a consumer. */
    public static void setDetails(Turn turn) {
        turn.call(
                "private/grid.set_billing_details",
                "'name': 'Firm %s', 'address': 'Main Street', %s",
                turn.customer().accountId(),
                turn.pick(STATUSES));
    }

    private static void issue(Turn turn) {
        payProviders(turn);
        turn.call("private/grid.issue_open_papers", "");
        turn.call("private/records.issue_open_papers", "");
    }

    @Override
    public List<Check> open(World world) {
        world.note("the venue's tax role is '" + role(world.setup()) + "'");
        return world.setup().isSmall() ? List.of() : List.of(new TaxCheck(world, new Differences(world)));
    }

    @Override
    public Map<String, String> uncalledMethods() {
        return Map.of("private/records.set_billing_details", "it is for a venue without a compute market");
    }
}
