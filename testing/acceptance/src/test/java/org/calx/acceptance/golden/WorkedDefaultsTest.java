package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.calx.lab.scenario.ScenarioRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The three defaults of {@code docs/reference/clearing.md}, carried out: {@code default.scenario} with other prices. */
class WorkedDefaultsTest {
    private static final Path PAGE = Path.of("..", "..", "docs", "reference", "clearing.md");
    private static final Path SCENARIO = Path.of("src", "test", "resources", "golden", "default.scenario");
    private static final Pattern TOLD = Pattern.compile("(?:owed|left|credit=dora amount)=([0-9]+)\\.00");

    private static final Pattern BID = Pattern.compile("BidOpened auction=2 account=(\\w+) amount=(-?[0-9]+)\\.00");
    private static final Pattern PART = Pattern.compile("debit=FUND:\\w+ credit=dora amount=([0-9.]+) ");

    @TempDir
    private Path folder;

    @Test
    void costWhatThePageSays() throws IOException {
        List<List<Integer>> rows = Files.readAllLines(PAGE).stream()
                .filter(line -> line.matches("\\| \\d+,000 \\|.*"))
                .map(WorkedDefaultsTest::numbers)
                .toList();
        assertThat(rows).hasSize(3);
        for (List<Integer> row : rows) {
            assertThat(sharesOf(row.getFirst()))
                    .as("loss of %s", row.getFirst())
                    .isEqualTo(paid(row));
        }
    }

    /** {@code portfolio-auction.scenario}: the bids of its second auction, and what the fund's parts bear afterwards. */
    @Test
    void anAuctionCostsWhatThePageSays() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder events = new StringBuilder();
        ScenarioRunner.run(SCENARIO.resolveSibling("portfolio-auction.scenario"), events, command -> false);
        List<String> bids = BID.matcher(events)
                .results()
                .map(bid -> "| %s | %,d |".formatted(name(bid.group(1)), Integer.parseInt(bid.group(2))))
                .toList();
        assertThat(bids).hasSize(3).allSatisfy(bid -> assertThat(page).contains(bid.replace('-', '−')));
        List<String> parts = PART.matcher(events)
                .results()
                .map(part -> "%,.2f".formatted(new BigDecimal(part.group(1))))
                .toList();
        assertThat(parts).hasSize(2);
        assertThat(page).contains("Carol and Erin: " + String.join(" and ", parts));
    }

    private static String name(String account) {
        return account.substring(0, 1).toUpperCase(Locale.ROOT) + account.substring(1);
    }

    /** What is owed, what each pays, and what stays owed; whoever pays nothing is in no entry. */
    private static List<Integer> paid(List<Integer> row) {
        List<Integer> paid = new ArrayList<>(List.of(row.get(1), row.getLast()));
        row.subList(2, row.size() - 1).stream().filter(share -> share != 0).forEach(paid::add);
        return paid;
    }

    private static List<Integer> numbers(String row) {
        return Arrays.stream(row.substring(1).split("\\|"))
                .map(cell -> Integer.parseInt(cell.strip().replace(",", "")))
                .toList();
    }

    /** Dora holds 100,000 units, bought at 5.00; the last 70,000 are lost on the second day. */
    private List<Integer> sharesOf(int loss) throws IOException {
        String first = BigDecimal.valueOf(500_000 - (loss - 70_000), 5).toPlainString();
        String second = BigDecimal.valueOf(500_000 - loss, 5).toPlainString();
        String text = Files.readString(SCENARIO)
                .replace(
                        "include include",
                        "include " + SCENARIO.toAbsolutePath().resolveSibling("include"))
                .replace("3.70", first)
                .replace("3.00", second);
        Path scenario = Files.writeString(folder.resolve(loss + ".scenario"), text);
        StringBuilder events = new StringBuilder();
        ScenarioRunner.run(scenario, events, command -> false);
        String closed = events.substring(events.indexOf("  defaultClosed"));
        return TOLD.matcher(closed.substring(0, closed.indexOf("commandResult")))
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .toList();
    }
}
