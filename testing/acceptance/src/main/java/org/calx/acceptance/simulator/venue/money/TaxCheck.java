package org.calx.acceptance.simulator.venue.money;

import static org.calx.acceptance.simulator.venue.story.Rows.sum;
import static org.calx.acceptance.simulator.venue.story.Rows.where;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.calx.acceptance.simulator.venue.story.Caller;
import org.calx.acceptance.simulator.venue.story.Check;
import org.calx.acceptance.simulator.venue.story.Customer;
import org.calx.acceptance.simulator.venue.story.World;
import org.calx.service.method.ApiJson;
import tools.jackson.databind.JsonNode;

/** Once all papers are issued, the tax in the books is the tax on them, and none of it can be swept. */
record TaxCheck(World world, Differences differences) implements Check {
    private static final List<String> ISSUERS = List.of("private/grid.", "private/records.");

    @Override
    public void atEnd() {
        String role = TaxArea.role(world.setup());
        if (role.isEmpty()) {
            return;
        }
        Stream.concat(world.customers().stream().map(Customer::api), ownAccounts())
                .forEach(api -> ISSUERS.forEach(issuer -> api.read(issuer + "issue_open_papers", "")));
        Predicate<JsonNode> inCurrency = where("currency", world.setup().currency());
        // There is no report once everybody has left and all balances are zero.
        List<JsonNode> money = world.staff()
                .read("private/records.get_client_money", "")
                .valueStream()
                .filter(inCurrency)
                .toList();
        YearMonth month = YearMonth.from(
                money.isEmpty()
                        ? world.today()
                        : LocalDate.parse(money.getFirst().get("date").asString()));
        List<JsonNode> balances = world.staff()
                .read("private/records.get_books", "'month': '%s'", month)
                .get("balances")
                .valueStream()
                .filter(inCurrency)
                .toList();
        BigDecimal output = sum(balances.stream().filter(where("account", "Liabilities:Tax:Output")), "closing")
                .negate();
        BigDecimal input = sum(balances.stream().filter(where("account", "Liabilities:Tax:Input")), "closing");
        BigDecimal sweepable = sum(money.stream(), "sweepable");
        differences.compare(
                "books",
                "what can be swept beside the tax",
                sweepable,
                sweepable.min(sum(money.stream(), "excess")
                        .subtract(output)
                        .add(input)
                        .max(BigDecimal.ZERO)));
        List<JsonNode> papers = papers().filter(inCurrency).toList();
        Predicate<JsonNode> isOwnSale = "agent".equals(role)
                ? inSeries("FEES|COMMISSION").or(inSeries("RENT").and(this::billsStoredFiles))
                : inSeries("FEES|RENT|OTHER");
        differences.compare(
                "books", "the output tax", output, sum(papers.stream().filter(isOwnSale), "tax"));
        differences.compare("books", "the input tax", input, sum(papers.stream().filter(inSeries("SELFBILL")), "tax"));
    }

    /** The house maker and the funds pay fees too, and get their papers when the month is closed. */
    private Stream<Caller> ownAccounts() {
        return operate("account", "list", "--json").findParents("account").stream()
                .filter(where("status", "active"))
                .map(row -> row.get("account").asInt())
                .filter(id -> world.customer(id).isEmpty())
                .map(id -> operate("key", "create", "--json", "--account", id, "--scopes", Customer.SCOPES))
                .map(key -> world.caller(
                        null,
                        world.venue()
                                .client(
                                        key.get("client_id").asString(),
                                        key.get("client_secret").asString())));
    }

    private JsonNode operate(Object... arguments) {
        return ApiJson.MAPPER.readTree(world.venue().operate(arguments).orThrow());
    }

    private Stream<JsonNode> papers() {
        YearMonth last = YearMonth.from(world.today()).plusMonths(1);
        return Stream.iterate(
                        YearMonth.from(world.setup().firstDate()),
                        month -> !month.isAfter(last),
                        month -> month.plusMonths(1))
                .flatMap(month -> ISSUERS.stream().flatMap(issuer -> world.staff()
                        .read(issuer + "get_papers", "'month': '%s'", month)
                        .valueStream()));
    }

    /** An agent sells storage in its own name, on invoices that have no provider's rent. */
    private boolean billsStoredFiles(JsonNode paper) {
        return world.staff()
                .read("private/grid.get_paper", "'number': %s", paper.get("number"))
                .get("html")
                .asString()
                .contains("Stored files");
    }

    private static Predicate<JsonNode> inSeries(String series) {
        return paper -> paper.get("number").asString().matches("(" + series + ")-.*");
    }
}
