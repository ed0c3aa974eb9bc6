package org.calx.acceptance.simulator.venue.market;

import static org.calx.acceptance.simulator.venue.market.Fields.is;
import static org.calx.acceptance.simulator.venue.market.Fields.number;
import static org.calx.acceptance.simulator.venue.market.Fields.rows;
import static org.calx.acceptance.simulator.venue.market.Fields.sum;
import static org.calx.acceptance.simulator.venue.market.Fields.text;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.Incident;
import org.calx.acceptance.simulator.venue.story.Promise;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** Three checks of a default that copy none of its rules. They compare what was shown, who owns what, and what is still owed. */
final class DefaultFairness implements Check {
    static final String SET_GROUP = "private/grid.set_group";

    private static final String BEYOND_PLAN = "taken-beyond-plan";
    private static final String PAYS = "default-pays";
    private static final String WRITTEN_OFF = "claim-written-off";

    private final World world;
    private final Board board;

    /** By debtor: its titles when it was last watched, and those that it was then shown to lose. */
    private final Map<Integer, Set<Long>> ownedIds = new TreeMap<>();

    private final Map<Integer, Set<Long>> shownIds = new TreeMap<>();
    private final Map<Integer, String> groups = new TreeMap<>();
    private final Set<Long> endedIds = new TreeSet<>();

    DefaultFairness(World world, Board board) {
        this.world = world;
        this.board = board;
    }

    @Override
    public void beforeCall(String method, JsonNode params) {
        if ("private/finance.waive_claims".equals(method)) {
            board.waivedDefaults.add(params.get("id").asLong());
        } else if (SET_GROUP.equals(method)) {
            groups.put(params.get("account_id").asInt(), params.get("group").asString());
        }
    }

    /** A fault may have taken back a group, or have hidden a plan. */
    @Override
    public void afterRepair(Incident incident) {
        ownedIds.clear();
        groups.clear();
    }

    @Override
    public void daily() {
        for (Customer debtor : world.customers()) {
            List<JsonNode> defaults = rows(Finance.read(debtor, "get_defaults"), "account_id", debtor.accountId());
            if (!defaults.isEmpty()) {
                Set<Long> titleIds = ids(Finance.read(debtor, "get_titles"));
                checkSales(debtor, titleIds);
                checkDebts(debtor, defaults, !titleIds.isEmpty());
                ownedIds.put(debtor.accountId(), titleIds);
                shownIds.put(debtor.accountId(), shown(debtor, defaults.getFirst()));
            }
        }
    }

    /** The last evening finishes all defaults, after these checks. */
    @Override
    public void atEnd() {
        daily();
    }

    private static Set<Long> ids(JsonNode titles) {
        return new TreeSet<>(titles.valueStream().map(DefaultFairness::titleId).toList());
    }

    /** After a loss of data, new ids lie beyond an {@code int}. */
    private static long titleId(JsonNode title) {
        return title.get("title_id").asLong();
    }

    private static List<JsonNode> loans(Customer debtor) {
        return rows(Finance.read(debtor, "get_loans"), "borrower", debtor.accountId());
    }

    /** A declared default shows its plan, and any other auction its lot. */
    private Set<Long> shown(Customer debtor, JsonNode latest) {
        Set<Long> found = new TreeSet<>();
        if (!is(latest, "stage", "cured", "ended")) {
            ApiJson.MAPPER
                    .readTree(world.operate("default", "show", "--json", "--account", debtor.accountId())
                            .out())
                    .path("title_ids")
                    .forEach(id -> found.add(id.asLong()));
        }
        if (!is(latest, "stage", "declared")) {
            loans(debtor).stream()
                    .filter(loan -> loan.hasNonNull("auction"))
                    .forEach(loan -> found.addAll(
                            ids(debtor.api().read("private/finance.get_machines", "'loan_id': %s", loan.get("id")))));
        }
        return found;
    }

    private void checkSales(Customer debtor, Set<Long> titleIds) {
        int id = debtor.accountId();
        Set<Long> lostIds = new TreeSet<>(ownedIds.getOrDefault(id, Set.of()));
        lostIds.removeAll(titleIds);
        for (Customer buyer : lostIds.isEmpty() ? List.<Customer>of() : world.customers()) {
            for (JsonNode title : Finance.read(buyer, "get_titles")) {
                if (lostIds.contains(titleId(title)) && text(title, "reference").startsWith("auction")) {
                    judge(
                            Promise.QUOTE_IS_KEPT,
                            BEYOND_PLAN,
                            shownIds.get(id).contains(titleId(title)),
                            "%s was shown %s, and has lost %s".formatted(debtor, shownIds.get(id), title));
                    // The family would keep a node that is worth twice its floor.
                    judge(
                            Promise.MISBEHAVING_DOES_NOT_PAY,
                            PAYS,
                            !groups.containsKey(id) || !groups.get(id).equals(groups.get(buyer.accountId())),
                            "%s has bought %s of its relative %s".formatted(buyer, title, debtor));
                }
            }
        }
    }

    /** A debtor that had paid would have given up all that it drew. So it must have paid that, or still owe it. */
    private void checkDebts(Customer debtor, List<JsonNode> defaults, boolean hasTitles) {
        if (defaults.stream()
                .anyMatch(each -> board.waivedDefaults.contains(each.get("id").asLong()))) {
            return;
        }
        for (JsonNode loan : rows(loans(debtor), "state", "defaulted", "foreclosed", "repaid")) {
            double gain = number(loan, "loan/drawn") - number(loan, "loan/repaid") - number(loan, "loan/outstanding");
            boolean hasNobodyToWaive = loan.hasNonNull("pool_id") && !hasTitles;
            judge(
                    Promise.MISBEHAVING_DOES_NOT_PAY,
                    PAYS,
                    gain < 0.01 || hasNobodyToWaive,
                    "%s has kept %s of %s".formatted(debtor, gain, loan));
        }
        for (JsonNode each : defaults) {
            boolean hasEnded = is(each, "stage", "ended");
            if (!hasEnded || endedIds.add(each.get("id").asLong())) {
                boolean isLost = hasEnded && sum(each.get("claims"), "unpaid").signum() > 0;
                judge(
                        Promise.MISBEHAVING_DOES_NOT_PAY,
                        WRITTEN_OFF,
                        !isLost || !hasTitles,
                        "%s keeps titles after %s".formatted(debtor, each));
            }
        }
    }

    private void judge(Promise promise, String check, boolean holds, String failure) {
        if (world.tally().judgesUnless(check, false) && !holds) {
            world.violate(promise, check, failure);
        }
    }
}
