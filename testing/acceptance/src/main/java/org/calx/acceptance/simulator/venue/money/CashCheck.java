package org.calx.acceptance.simulator.venue.money;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.Quiet;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.grid.money.journal.GridEntryType;
import org.calx.service.method.ApiJson;
import org.calx.service.money.journal.DealId;
import org.calx.service.money.journal.Leg;
import org.calx.service.money.journal.PostedEntry;
import org.calx.service.recovery.DealHooks;
import org.calx.service.recovery.OpenItem;
import org.calx.service.recovery.OpenItems;
import org.calx.service.recovery.Recovery;
import org.calx.service.recovery.RecoveryApi.ItemDecision;
import org.calx.service.store.Transaction;

/**
 * The exchange holds and pays what a service's journals say. After a loss of data the log is ahead by the lost payments, until the
 * service posts them again, and nothing is paid twice. What the operator's decisions leave of that lead is the new starting point.
 */
final class CashCheck implements Check {
    private static final String REPEAT_CHECK = "booked-payment-sent";

    /** Counts the balances of a deal that cover all of its rejected payments between the same accounts. */
    private static final String REJECTED_REPEATS = """
            SELECT COUNT(*) FROM calx_deal_balance booked WHERE deal = ? AND tag = '' AND micros >= (
                SELECT SUM(micros) FROM calx_payment WHERE document = ? AND step = 'PAY' AND reason = 'HOLD_EXCEEDED'
                    AND account = booked.account AND to_account = booked.to_account)
            """;

    /**
     * Sums how much more the exchange may hold of an account than the journals say. What a dismissed deal lacks is taken from its release.
     * An open item's surplus cannot go back while another deal of the account is short.
     */
    private static final String UNALIGNED_HOLDS = """
            SELECT SUM(micros) FROM calx_deal_balance WHERE account = ? AND to_account = 0
                AND (micros < 0 OR deal IN (SELECT item_key FROM calx_open_item WHERE is_open))
            """;

    private record Route(DealId deal, int payerId, int payeeId) {}

    private final World world;
    private final Ledger ledger;
    private final String service;
    private final int agentId;
    private final Map<Route, Long> lostMicros = new HashMap<>();

    /** What the service has yet to post again, for each route used since the loss. A payment repeats only what was lost before it. */
    private final Map<Route, Long> unrepeatedMicros = new HashMap<>();

    private final Map<Integer, Long> startMicros = new HashMap<>();
    private final Differences differences;

    /** By account, the lost release fees and storage charges that it has paid or received. They stand, and no later payment repeats them. */
    private final Map<Integer, Long> lostFeesMicros = new HashMap<>();

    CashCheck(World world, Ledger ledger, String service) {
        this.world = world;
        this.ledger = ledger;
        this.service = service;
        agentId = world.staff()
                .read("public/" + service + ".get_info", "")
                .get("agent_id")
                .asInt();
        differences = new Differences(world);
    }

    @Override
    public void onStoreBack(String name, List<PostedEntry> lost) {
        if (name.equals(service)) {
            lost.forEach(posted -> forEachPayment(posted, (route, micros) -> {
                lostMicros.merge(route, micros, Long::sum);
                unrepeatedMicros.merge(route, micros, Long::sum);
                if (GridEntryType.RELEASE_FEE.word().equals(posted.entry().type())) {
                    Stream.of(route.payerId, route.payeeId).forEach(id -> lostFeesMicros.merge(id, micros, Long::sum));
                }
            }));
            lost.stream()
                    .filter(posted ->
                            GridEntryType.STORAGE.word().equals(posted.entry().type()))
                    .flatMap(this::legs)
                    .forEach(leg -> Stream.of(leg.from(), leg.to())
                            .forEach(pocket -> lostFeesMicros.merge(pocket.accountId(), leg.micros(), Long::sum)));
        }
    }

    @Override
    public void onSuccessor(int lostId, int successorId) {
        IntUnaryOperator present = id -> id == lostId ? successorId : id;
        for (Route lost : List.copyOf(lostMicros.keySet())) {
            Route route = new Route(lost.deal, present.applyAsInt(lost.payerId), present.applyAsInt(lost.payeeId));
            lostMicros.merge(route, lostMicros.remove(lost), Long::sum);
            unrepeatedMicros.merge(route, unrepeatedMicros.remove(lost), Long::sum);
        }
    }

    @Override
    public void onCorrection(String name, int payerId, int payeeId, long micros) {
        if (name.equals(service)) {
            startMicros.merge(payerId, -micros, Long::sum);
            startMicros.merge(payeeId, micros, Long::sum);
        }
    }

    @Override
    public void onEntry(String name, PostedEntry posted) {
        if (name.equals(service) && !lostMicros.isEmpty()) {
            forEachPayment(
                    posted,
                    (route, micros) -> unrepeatedMicros.put(
                            route, Math.max(0, unrepeatedMicros.getOrDefault(route, 0L) - micros)));
        }
    }

    private void forEachPayment(PostedEntry posted, ObjLongConsumer<Route> action) {
        legs(posted)
                .filter(leg -> leg.kind() == Leg.Kind.PAYMENT
                        && leg.from().accountId() != leg.to().accountId())
                .forEach(leg -> action.accept(
                        new Route(
                                posted.entry().deal(),
                                leg.from().accountId(),
                                leg.to().accountId()),
                        leg.micros()));
    }

    private Stream<Leg> legs(PostedEntry posted) {
        return posted.entry().legs().stream()
                .filter(_ ->
                        posted.entry().currency().name().equals(world.setup().currency()));
    }

    @Override
    public void daily() {
        Map<Integer, Long> gainedMicros = gainedMicros();
        int accountCount = gainedMicros.size();
        gainedMicros.keySet().removeIf(id -> !world.quiet().judges(service + "-cash", service, id));
        boolean isSettled = gainedMicros.size() == accountCount
                && world.quiet().unalignedIds(service).isEmpty();
        world.venue().readStore(service, sql -> {
            checkRepeats(sql);
            compare(sql, gainedMicros, isSettled);
            return null;
        });
    }

    /** A repeat that booked payments cover moves no cash. If the exchange rejects one, only a short hold has prevented a second payment. */
    private void checkRepeats(Transaction sql) {
        new OpenItems(sql)
                .open(Recovery.PAYMENTS).stream().filter(Quiet::isBooked).forEach(item -> {
                    String key = item.difference.key();
                    world.tally().judged(REPEAT_CHECK);
                    if (sql.number(REJECTED_REPEATS, key, DealHooks.number(key)) > 0) {
                        world.violate(
                                Promise.MONEY_IS_EXPLAINED,
                                REPEAT_CHECK,
                                key + " tries to make a booked payment again");
                    }
                });
    }

    /** Returns what the journals have given each account, less what they have taken from it. */
    private Map<Integer, Long> gainedMicros() {
        Map<Integer, Long> gainedMicros = new TreeMap<>();

        world.customers().forEach(customer -> gainedMicros.put(customer.accountId(), 0L));
        world.entries().of(service).stream()
                .flatMap(this::legs)
                .filter(leg -> leg.kind() != Leg.Kind.DEBT)
                .forEach(leg -> {
                    gainedMicros.merge(leg.from().accountId(), -leg.micros(), Long::sum);
                    gainedMicros.merge(leg.to().accountId(), leg.micros(), Long::sum);
                });
        lostMicros.keySet().forEach(route -> Stream.of(route.payerId, route.payeeId)
                .forEach(id -> gainedMicros.putIfAbsent(id, 0L)));
        return gainedMicros;
    }

    private void compare(Transaction sql, Map<Integer, Long> gainedMicros, boolean isSettled) {
        Map<Integer, Long> heldMicros = new HashMap<>();
        world.entries().of(service).stream()
                .flatMap(this::legs)
                .filter(leg -> leg.kind() != Leg.Kind.DEBT)
                .forEach(leg -> {
                    heldMicros.merge(leg.from().accountId(), leg.from().isHeld() ? -leg.micros() : 0, Long::sum);
                    heldMicros.merge(leg.to().accountId(), leg.to().isHeld() ? leg.micros() : 0, Long::sum);
                });
        Map<Integer, Long> leadMicros = maxLeadMicros(sql);
        gainedMicros.forEach((id, micros) -> {
            long loggedMicros = ledger.gainedMicros(id, agentId);
            compare(
                    "what account " + id + " has gained",
                    micros + startMicros.getOrDefault(id, 0L),
                    loggedMicros,
                    leadMicros.getOrDefault(id, 0L) + lostFeesMicros.getOrDefault(id, 0L));

            compare(
                    "what is held of account " + id,
                    heldMicros.getOrDefault(id, 0L) + sql.number(UNALIGNED_HOLDS, id),
                    ledger.heldMicros(id, agentId),
                    0);
            if (isSettled) {
                startMicros.put(id, loggedMicros - micros);
            }
        });
        if (isSettled) {
            lostMicros.clear();
            unrepeatedMicros.clear();
            lostFeesMicros.clear();
        }
    }

    /** For each account, the lost payments of its deals that were not posted again. A dismissal lets them stand beside their repeats. */
    private Map<Integer, Long> maxLeadMicros(Transaction sql) {
        Set<String> unbooked = sql
                .query(
                        "SELECT body FROM calx_open_item",
                        row -> ApiJson.MAPPER.readValue(row.getString(1), OpenItem.class))
                .stream()
                .filter(item -> Recovery.PAYMENTS.equals(item.difference.kind())
                        && item.decision != null
                        && item.decision.decision() != ItemDecision.BOOK)
                .map(item -> item.difference.deal())
                .collect(Collectors.toSet());
        Map<Integer, Long> leadMicros = new HashMap<>();
        lostMicros.forEach((lost, micros) -> {
            long leftMicros = unbooked.contains(lost.deal.toString()) ? micros : unrepeatedMicros.get(lost);
            unrepeatedMicros.keySet().stream()
                    .filter(route -> route.deal.equals(lost.deal))
                    .flatMap(route -> Stream.of(route.payerId, route.payeeId))
                    .distinct()
                    .forEach(id -> leadMicros.merge(id, leftMicros, Long::sum));
        });
        return leadMicros;
    }

    private void compare(String subject, long postedMicros, long loggedMicros, long maxLeadMicros) {
        if (Math.abs(postedMicros - loggedMicros) > maxLeadMicros) {
            differences.compare(
                    service + "-journal",
                    subject,
                    BigDecimal.valueOf(postedMicros, Ledger.MICRO_DIGITS),
                    BigDecimal.valueOf(loggedMicros, Ledger.MICRO_DIGITS));
        }
    }
}
