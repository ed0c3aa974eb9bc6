package org.calx.lab.demo;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.calx.api.client.SigningKey;
import org.calx.lab.internal.market.MarketScenes;
import org.calx.model.ApiKey;
import org.calx.model.Currency;
import org.calx.model.Privilege;

/**
 * Who takes part in the demo market.
 *
 * @param guests participants that people trade for, through the gateway
 * @param apiKeys keys of the guests
 * @param keys what those who run the venue sign with
 * @param serviceKeys the keys of registered services, by sender id
 * @param servicePrivileges what each of them needs
 */
public record DemoRoster(
        List<DemoParticipant> guests,
        List<ApiKey> apiKeys,
        DemoKeys keys,
        Map<Integer, SigningKey> serviceKeys,
        Map<Integer, Set<Privilege>> servicePrivileges) {

    /** Sender of the operator, who opens the venue. */
    public static final int OPERATOR_SENDER = 1;
    /** Sender of the first gateway; the others follow. */
    public static final int GATEWAY_SENDER = 2;
    /** Sender of the key that halts and cancels. */
    public static final int EMERGENCY_SENDER = 90;
    /** The sender of the two publishers of marks and risk arrays, if they run. */
    public static final int PUBLISHER_SENDER = 91;
    /** The sender of people who take a hand in the day: the conductor is the operator, and a sender has one speaker. */
    public static final int SERVICE_SENDER = 92;
    /** The sender of the demo's own marks and risk arrays: a publisher, because these come by the hundred and a publisher does not sign. */
    static final int MARKS_SENDER = 93;
    /** The sender with which earlier releases published the demo's fixings. */
    public static final int FIXINGS_SENDER = 95;

    /** The sender of the contracts service; without it the demo lists no payoff. */
    public static final int CONTRACTS_SENDER = 75;
    /** How many gateways may run. */
    public static final int MOST_GATEWAYS = 8;

    static final DemoParticipant NORTH = bot(101, "maker-north", 50_000_000);
    static final DemoParticipant SOUTH = bot(102, "maker-south", 50_000_000);
    static final DemoParticipant EAST = bot(107, "maker-east", 50_000_000);
    static final DemoParticipant WEST = bot(108, "maker-west", 50_000_000);
    static final DemoParticipant FAR = bot(109, "maker-far", 50_000_000);
    static final DemoParticipant CLOUD = bot(103, "gpu-cloud", 25_000_000);
    static final DemoParticipant LAB = bot(104, "ai-lab", 25_000_000);
    static final DemoParticipant FUND = bot(105, "fund", 25_000_000);
    static final DemoParticipant DESK = bot(106, "prop-desk", 25_000_000);

    static final DemoParticipant OPTIONS = bot(110, "maker-options", 50_000_000);

    /** Reserved for a user's own market maker. */
    static final DemoParticipant VISITOR = bot(111, "maker-visitor", 50_000_000);

    /** Those that take turns. */
    static final List<DemoParticipant> BOTS = List.of(NORTH, SOUTH, EAST, WEST, FAR, CLOUD, LAB, FUND, DESK);

    /** Those that trade against the quotes. */
    static final List<DemoParticipant> TAKERS = List.of(CLOUD, LAB, FUND, DESK);

    /** All programs: those and the maker of options, which has a pace of its own. */
    static final List<DemoParticipant> PROGRAMS =
            Stream.concat(BOTS.stream(), Stream.of(OPTIONS)).toList();

    /** Whether an account is one of the demo's programs, whose orders are made up; guests have ids below theirs. */
    public static boolean isProgram(int accountId) {
        return PROGRAMS.stream().anyMatch(bot -> bot.accountId() == accountId);
    }

    /** Returns the accounts that the tour's scenes show. */
    public static MarketScenes.Cast cast() {
        return new MarketScenes.Cast(
                LAB.accountId(),
                CLOUD.accountId(),
                DemoGuests.FIRST_ACCOUNT,
                List.of(NORTH.accountId(), SOUTH.accountId()));
    }

    public DemoRoster {
        guests = List.copyOf(guests);
        apiKeys = List.copyOf(apiKeys);
    }

    /** A demo without registered services. */
    public DemoRoster(List<DemoParticipant> guests, List<ApiKey> apiKeys, DemoKeys keys) {
        this(guests, apiKeys, keys, Map.of(), Map.of());
    }

    private static DemoParticipant bot(int accountId, String name, long units) {
        long micros = units * Currency.MICROS;
        return new DemoParticipant(accountId, accountId, name, micros, micros, micros);
    }
}
