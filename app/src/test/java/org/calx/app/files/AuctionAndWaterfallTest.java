package org.calx.app.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./calx auction} on examples that exchanges publish, and {@code ./calx waterfall}. */
class AuctionAndWaterfallTest {
    private static final String NOBODY = "{\"price\":null,\"volume\":0,\"surplus\":0,\"side\":null}";
    private static final String SCENARIO =
            "{\"loss\":%s,\"defaulter\":{\"margin\":40,\"fund\":10},\"house\":15,\"survivors\":["
                    + "{\"id\":\"A\",\"fund\":20},{\"id\":\"B\",\"fund\":20},{\"id\":\"C\",\"fund\":10}],\"assessmentCap\":1,"
                    + "\"gains\":70}";

    @TempDir
    private Path folder;

    private Command run(String command, String option, String text, String... more) throws IOException {
        Path file = Files.writeString(folder.resolve("input"), text);
        String[] arguments = Arrays.copyOf(new String[] {command, option, file.toString()}, 3 + more.length);
        System.arraycopy(more, 0, arguments, 3, more.length);
        return Command.run(arguments);
    }

    /** Orders as {@code quantity@price}, those that buy before the bar. */
    private String auction(String orders, String... more) throws IOException {
        String[] sides = orders.split("\\|");
        String rows = rows("buy", sides[0]) + rows("sell", sides[1]);
        Command run = run("auction", "--orders", "side,price,quantity\n" + rows, more);
        assertThat(run.error()).isEmpty();
        return run.out().strip();
    }

    private static String rows(String side, String orders) {
        return Arrays.stream(orders.strip().split(" "))
                .map(order -> order.split("@", 2))
                .map(order -> side + "," + order[1] + "," + order[0] + "\n")
                .collect(Collectors.joining());
    }

    /**
     * The first is example 1 of HKEX's examples of its closing auction session, the second from the ASX's on its four principles, the third from MarketGrid's manual,
     * the last two from CME Globex, "Application of the Indicative Opening Price Rules", rules 1 and 2.
     */
    @ParameterizedTest
    @CsvSource({
        "200@24.05 1000@24.00 400@23.95 | 400@23.95 600@24.00 400@24.05 400@24.05, 24, 1000",
        "500@6.40 500@6.39 500@6.39 1000@6.34 500@6.33 | 1000@6.10 500@6.40 520@6.41 550@6.42 519@6.43, 6.39, 1000",
        "45@13000 95@12900 25@12800 35@12700 25@12600 55@12500 200@12400 80@12300 60@12200 | 35@13100 50@13000 10@12900"
                + " 15@12800 10@12700 20@12600 90@12500 155@12400 125@12300 10@12200, 12400, 290",
        "10@51 20@50 30@49 40@48 50@47 70@46 100@45 1@44 30@43 | 30@51 100@50 1@49 25@48 1@47 100@46 90@45 4@44 6@43, 46, 200",
        "10@51 20@50 30@49 40@48 50@47 30@46 100@45 1@44 30@43 | 30@51 100@50 1@49 25@48 50@46 90@45 4@44 6@43, 47, 150"
    })
    void publishedExamplesHaveTheirPrices(String orders, String price, String volume) throws IOException {
        assertThat(auction(orders)).startsWith("{\"price\":" + price + ",\"volume\":" + volume + ",");
    }

    /** "Eurex trader exam, Questions and answers", version 5.3 of December 2024, section 2.4: "7 contracts at 12,499". */
    @Test
    void eurexsExampleHasItsPrice() throws IOException {
        assertThat(auction("2@ 5@12500 10@12497 | 5@ 15@12499")).startsWith("{\"price\":12499,\"volume\":7,");
    }

    /** Deutsche Börse, "Xetra Release 13.0, Market Model Equities" of 15 October 2012, section 12.1.2; the reference price is ours where it names none. */
    @ParameterizedTest(name = "example {0}")
    @CsvSource({
        "1,  200@202 200@201 300@200 | 100@200 200@198 400@197, 198, 200,  700, 0",
        "2,  400@202 200@201 | 300@199 200@198,                 198, 201,  500, 100",
        "3,  300@202 200@201 | 400@199 200@198,                 202, 199,  500, 100",
        "4a, 100@ 100@199 | 100@ 100@202,                       199, 199,  100, 100",
        "4b, 100@ 100@199 | 100@ 100@202,                       200, 199,  100, 100",
        "5a, 300@202 200@201 | 300@199 200@198,                 200, 201,  500, 0",
        "5b, 300@202 200@201 | 300@199 200@198,                 202, 201,  500, 0",
        "5c, 300@202 200@201 | 300@199 200@198,                 198, 199,  500, 0",
        "6,  900@ | 800@,                                       200, 200,  800, 100",
        "7,  80@200 80@199 | 80@201,                            200, null, 0,   0"
    })
    void xetrasExamplesHaveTheirPrices(
            String example, String orders, String reference, String price, long volume, long surplus)
            throws IOException {
        assertThat(auction(orders, "--reference", reference))
                .startsWith("{\"price\":" + price + ",\"volume\":" + volume + ",\"surplus\":" + surplus + ",");
    }

    @Test
    void pressureAndThenTheReferencePriceDecide() throws IOException {
        assertThat(auction("10@12 | 5@10")).isEqualTo("{\"price\":12,\"volume\":5,\"surplus\":5,\"side\":\"buy\"}");
        assertThat(auction("5@12 | 10@10")).isEqualTo("{\"price\":10,\"volume\":5,\"surplus\":5,\"side\":\"sell\"}");
        assertThat(auction("5@12 | 5@10", "--reference", "10.9")).startsWith("{\"price\":10,");
        assertThat(auction("5@12 | 5@10", "--reference", "11")).startsWith("{\"price\":12,");
        assertThat(auction("5@ | 7@", "--reference", "2.5"))
                .isEqualTo("{\"price\":2.5,\"volume\":5,\"surplus\":2,\"side\":\"sell\"}");
        assertThat(auction("5@10 | 5@12")).isEqualTo(NOBODY);
    }

    @Test
    void ordersOfOneSideNeedNoReferencePrice() throws IOException {
        assertThat(run("auction", "--orders", "side,price,quantity\nbuy,,10\n")
                        .out()
                        .strip())
                .isEqualTo(NOBODY);
    }

    @Test
    void aBadOrderIsNamedByItsLine() throws IOException {
        Command run = run("auction", "--orders", "side,price,quantity\nbuy,2.5,10\nhold,2.5,10\n");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.error()).contains("line 3", "hold");
    }

    @Test
    void aLossIsBorneLayerByLayer() throws IOException {
        assertThat(run("waterfall", "--scenario", SCENARIO.formatted(100)).out().strip())
                .isEqualTo("{\"layers\":[{\"layer\":\"margin\",\"amount\":40},{\"layer\":\"fund\",\"amount\":10},"
                        + "{\"layer\":\"house\",\"amount\":15},{\"layer\":\"survivors\",\"amount\":35},"
                        + "{\"layer\":\"assessments\",\"amount\":0}],\"members\":["
                        + "{\"id\":\"A\",\"fund\":14,\"assessment\":0},{\"id\":\"B\",\"fund\":14,\"assessment\":0},"
                        + "{\"id\":\"C\",\"fund\":7,\"assessment\":0}],\"haircut\":0,\"tearUp\":0}");
        assertThat(run("waterfall", "--scenario", SCENARIO.formatted(240)).out())
                .contains("\"haircut\":70,\"tearUp\":5}");
    }

    @Test
    void aBadScenarioIsNamedByItsPlace() throws IOException {
        Command run = run("waterfall", "--scenario", SCENARIO.formatted(100).replace("\"fund\":10}]", "\"fund\":-1}]"));
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.error()).contains("survivors[2].fund");
        assertThat(run("waterfall", "--scenario", "{\"loss\":1.5}").code()).isEqualTo(2);
    }
}
