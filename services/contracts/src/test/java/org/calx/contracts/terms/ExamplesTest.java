package org.calx.contracts.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.calx.app.UserError;
import org.calx.contracts.terms.Templates.Language;
import org.calx.contracts.value.MonteCarlo;
import org.calx.model.Decimals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExamplesTest {
    @TempDir
    private Path folder;

    private static long[] micros(String prices) {
        return Arrays.stream(prices.split(" "))
                .filter(each -> !each.isEmpty())
                .mapToLong(each -> Decimals.parse(each, 6))
                .toArray();
    }

    private static long payout(Contract contract, String fixings, String second) {
        return contract.terms()
                .payoutMicros(contract.module()
                        .run(contract.terms(), micros(fixings), micros(second))
                        .toRun());
    }

    /** The payouts are worked out from each example's description and parameters. */
    @ParameterizedTest
    @CsvSource({
        "digital, 2.79 2.81, '', 100",
        "digital, 2.799999, '', 0",
        "call-spread, 2.80 2.82, '', 226.30",
        "call-spread, 9, '', 365",
        "call-spread, 2.50, '', 0",
        "call-spread, '', '', 182.50",
        "barrier, 3.19 2.80, '', 73",
        "barrier, 3.20 2.80, '', 0",
        "compute-power, 2.60, 90 110, 175.20",
        "compute-power, 2.90, 100, 0",
        "revenue-share, 3 1 2.50, '', 9",
        "sla-cover, 3 3 2.95 3 3 3, '', 60"
    })
    void anExamplePaysWhatItSays(String name, String fixings, String second, String expected) {
        Templates.create(folder, name, Language.ASSEMBLYSCRIPT);

        assertThat(payout(ContractFile.read(folder, Map.of()), fixings, second)).isEqualTo(Decimals.parse(expected, 6));
    }

    @Test
    void theRustTemplateIsTheSameCallSpread() {
        Templates.create(folder, "call-spread", Language.RUST);

        assertThat(payout(ContractFile.read(folder, Map.of()), "2.80 2.82", "")).isEqualTo(226_300_000);
    }

    @Test
    @Tag("long")
    void theShippedModulesAreWhatTheirSourcesCompileTo() throws Exception {
        for (String name : Templates.EXAMPLES) {
            Path contract = folder.resolve(name);
            Templates.create(contract, name, Language.ASSEMBLYSCRIPT);
            Files.delete(contract.resolve("payoff.wasm"));
            ProcessBuilder build = new ProcessBuilder("sh", "-c", Language.ASSEMBLYSCRIPT.buildCommand());

            assertThat(build.directory(contract.toFile()).inheritIO().start().waitFor())
                    .isZero();
            assertThat(contract.resolve("payoff.wasm")).hasBinaryContent(Templates.resource(name + "/payoff.wasm"));
        }
    }

    /** Black's formula without interest gives 193.14 for these terms three months before a single fixing. */
    @Test
    void theMonteCarloPriceOfTheCallSpreadIsBlacks() {
        Contract contract = ContractFile.example("call-spread", Map.of());

        MonteCarlo.Price price =
                new MonteCarlo(contract.module(), contract.terms(), contract.market()).price(new int[] {91}, 20_000, 1);

        assertThat(price.standardErrorMicros()).isBetween(10_000L, 500_000L);
        assertThat(price.valueMicros()).isCloseTo(193_140_000, within(4 * price.standardErrorMicros() + 50_000));
    }

    @ParameterizedTest
    @CsvSource({
        "cap, 0",
        "cap, abc",
        "fallback, 365.01",
        "fuel, 20001",
        "days, 101",
        "name, a-b",
        "parameters, 0.0000001",
        "parameters, '1,2,3,4,5,6,7,8,9'"
    })
    void aWrongValueIsNamed(String key, String value) {
        assertThatThrownBy(() -> ContractFile.example("call-spread", Map.of(key, value)))
                .isInstanceOf(UserError.class)
                .hasMessageStartingWith("--" + key);
    }

    @Test
    void aFolderWithFilesIsNotOverwritten() {
        Templates.create(folder, "digital", Language.ASSEMBLYSCRIPT);

        assertThatThrownBy(() -> Templates.create(folder, "barrier", Language.ASSEMBLYSCRIPT))
                .hasMessageContaining("not empty");
    }
}
