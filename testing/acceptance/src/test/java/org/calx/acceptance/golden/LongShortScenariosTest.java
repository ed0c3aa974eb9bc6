package org.calx.acceptance.golden;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.lab.scenario.ScenarioRunner;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Keeping long and short lots apart changes no trade, net position, margin or payment. Each scenario runs in both modes, with orders
 * that open. The runner audits the sides after every command.
 */
class LongShortScenariosTest {
    private static final Path FOLDER = Path.of("src", "test", "resources", "golden");
    private static final String INCLUDE = "include ";
    private static final Pattern ACCOUNT = Pattern.compile("(?m)^operator: account (\\w+)");
    private static final Pattern FIRST_ORDER = Pattern.compile("(?m)^(?=\\w+( via \\w+)?: (buy|sell) )");
    private static final Pattern PLAIN_ORDER =
            Pattern.compile("(?m)^(\\w+( via \\w+)?: (buy|sell) \\d+ \\S+ at [-.\\d]+)(?=( as \\S+)?$)");
    private static final Pattern MONEY =
            Pattern.compile("  (trade|blockTraded|positionChanged|positionMoved|requirementChanged|posted) .*");
    private static final int SNAPSHOT_EVERY = 10;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "amend",
                "auction",
                "blocks",
                "brackets",
                "close-outs",
                "default",
                "delivery",
                "error-trades",
                "exercise",
                "exits",
                "implied",
                "limits",
                "liquidation",
                "mass-quotes",
                "members",
                "month-expiry",
                "portfolio-auction",
                "pro-rata",
                "quarter",
                "self-match",
                "spread",
                "stops",
                "stress-closing",
                "thin-liquidation"
            })
    void theModeChangesNoMoney(String name) throws IOException {
        String scenario = read(name + ".scenario");
        String apart = run(scenario, "long-short");

        assertThat(apart).contains("sideLotsSet");
        assertThat(money(apart)).isEqualTo(money(run(scenario, "net")));
    }

    private static String read(String file) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line : Files.readAllLines(FOLDER.resolve(file))) {
            text.append(
                    line.startsWith(INCLUDE)
                            ? read(Path.of(file)
                                    .resolveSibling(line.substring(INCLUDE.length()))
                                    .toString())
                            : line + "\n");
        }
        return text.toString();
    }

    private String run(String scenario, String mode) throws IOException {
        String modes = ACCOUNT.matcher(FIRST_ORDER.split(scenario)[0])
                .results()
                .map(account -> account.group(1) + ": position-mode " + mode + "\n")
                .collect(Collectors.joining("", "operator: protocol newest\n", ""));
        String opening = PLAIN_ORDER.matcher(scenario).replaceAll("$1 effect open");
        Path file = Files.writeString(
                folder.resolve(mode + ".scenario"), FIRST_ORDER.matcher(opening).replaceFirst(modes));
        StringBuilder events = new StringBuilder();
        ScenarioRunner.run(file, events, command -> command % SNAPSHOT_EVERY == 0);
        return events.toString();
    }

    private static List<String> money(String events) {
        return events.lines().filter(MONEY.asMatchPredicate()).toList();
    }
}
