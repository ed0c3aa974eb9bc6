package org.calx.acceptance.simulator.venue.story;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** An account and its owner, whom all areas share. Money is in the venue's currency. */
public final class Customer {
    /** What the owner's key may do. */
    public static final String SCOPES = "read,trade,withdraw,manage,provider";

    private final World world;
    private final String name;
    private final int accountId;
    private final Set<Trait> traits;
    private final Instant joined;
    private JsonNode key;
    private Caller api;

    /** Null while the account is open. */
    private Instant left;

    private boolean isLost;
    private boolean standsAside;

    Customer(World world, String name, int accountId, Set<Trait> traits) {
        this.world = world;
        this.name = name;
        this.accountId = accountId;
        this.traits = traits;
        joined = world.now();
        createKey();
    }

    private void createKey() {
        key = ApiJson.MAPPER.readTree(world.venue()
                .operate("key", "create", "--json", "--account", accountId, "--scopes", SCOPES)
                .orThrow());
        api = world.caller(this, key);
    }

    /** Has the staff register the customer's bank account, which can be used at once. */
    public void registerBankAccount() {
        if (world.setup().isSmall()) {
            return;
        }
        world.staff()
                .call(
                        "private/identity.set_bank_account",
                        "'account_id': %d, 'address': '%s', 'action': 'add_now'",
                        accountId,
                        bankAccount());
    }

    public String name() {
        return name;
    }

    public int accountId() {
        return accountId;
    }

    /** The API under the owner's key, which works for as long as the account is open. */
    public Caller api() {
        return api;
    }

    /** The id of the owner's key. */
    public String clientId() {
        return key.get("client_id").asString();
    }

    /** The secret of the owner's key. */
    public String secret() {
        return key.get("client_secret").asString();
    }

    /** Whether the owner has a trait. */
    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    /** Whether the owner acts and answers now. */
    public boolean isPresent() {
        return !hasLeft()
                && !standsAside
                && !(is(Trait.ABSENT) && world.now().isAfter(world.setup().middle()));
    }

    /** Whether the account is closed, or was lost in a restore. */
    public boolean hasLeft() {
        return left != null;
    }

    /** When the account was opened. */
    public Instant joined() {
        return joined;
    }

    /** The registered address for withdrawals. */
    public String bankAccount() {
        return "bank account of " + name;
    }

    /** Keeps the account for one action, as a program's or a leaver's: it is never present for others. */
    public void standAside() {
        standsAside = true;
    }

    /** Records that the account is gone. */
    public void leave() {
        left = world.now();
    }

    /** Follows a restore. If that has undone the closing of the account, its owner gets access again. */
    public void afterRestore(Incident restore) {
        if (restore.erased(Incident.VENUE, joined)) {
            isLost = true;
            leave();
        } else if (hasLeft() && !isLost && restore.erased(Incident.VENUE, left)) {

            left = null;
            createKey();
            world.guard("registering a bank account", this::registerBankAccount);
        }
    }

    /** The account's summary. */
    public JsonNode summary() {
        return api.read(
                "private/get_account_summary", "'currency': '%s'", world.setup().currency());
    }

    /** A field of the summary, such as {@code equity}. */
    public BigDecimal money(String field) {
        return summary().get(field).decimalValue();
    }

    /** The debts of the compute market that it holds or owes in defaults. The estate pays those, and not the market. */
    public BigDecimal estateClaims() {
        List<JsonNode> claims = api.read("private/finance.get_defaults", "")
                .valueStream()
                .flatMap(each -> each.get("claims").valueStream())
                .filter(Rows.where("kind", "damages").and(claim -> claim.hasNonNull("holder")))
                .toList();
        return Rows.sum(claims.stream(), "unpaid").add(Rows.sum(claims.stream(), "dividend"));
    }

    /** Sets what a service, such as {@code grid}, may hold of the account's cash. */
    public void allow(String service, BigDecimal amount) {
        JsonNode agentId = api.read("public/" + service + ".get_info", "").get("agent_id");
        api.call(
                "private/calx.set_allowance",
                "'currency': '%s', 'amount': %s, 'agent_id': %s",
                world.setup().currency(),
                amount.toPlainString(),
                agentId);
    }

    @Override
    public boolean equals(Object other) {
        return this == other;
    }

    /** Not the identity's, so that hash order repeats with the seed. */
    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return name;
    }
}
