package org.calx.contracts.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import org.calx.contracts.value.MonteCarlo;
import org.calx.contracts.wasm.ModuleRejectedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Modules that were written as text and assembled by wat2wasm, and the files that are given by mistake. */
class TextModulesTest {
    @TempDir
    Path folder;

    private static byte[] resource(String name) throws IOException {
        try (InputStream in = TextModulesTest.class.getResourceAsStream("/wat/" + name)) {
            return in.readAllBytes();
        }
    }

    private Contract read(byte[] content) throws IOException {
        return ContractFile.read(
                Files.write(folder.resolve("payoff"), content),
                Map.of("cap", "365", "parameters", "2.50", "forward", "2.81", "volatility", "0"));
    }

    private void assertRejected(byte[] content, String cause) {
        assertThatThrownBy(() -> read(content), "%s bytes", content.length)
                .isInstanceOf(ModuleRejectedException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spread.wasm", "spread-names.wasm"})
    void anAssembledModuleIsAdmittedAndPriced(String name) throws IOException {
        Contract contract = read(resource(name));

        MonteCarlo.Price price =
                new MonteCarlo(contract.module(), contract.terms(), contract.market()).price(new int[] {1, 2, 3}, 4, 1);

        assertThat(price.valueMicros()).isEqualTo(730 * (2_810_000L - 2_500_000));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void textOfAnySizeIsNamedAsSuch(String charset) throws IOException {
        String text = new String(resource("spread.wat"), StandardCharsets.UTF_8);
        for (String saved : new String[] {text, "\uFEFF\r\n(module)", text.repeat(100)}) {
            assertRejected(saved.getBytes(Charset.forName(charset)), "wat2wasm");
        }
    }

    @Test
    void anEmptyFileIsNamedAsSuch() {
        assertRejected(new byte[0], "is empty");
    }

    /** A cut just before the data section leaves a valid module, so that one is left out. */
    @Test
    void aModuleThatIsCutAnywhereIsCalledTruncated() throws IOException {
        byte[] whole = resource("spread.wasm");
        int dataSectionBytes = 14;
        for (int length = 1; length < whole.length; length++) {
            if (length != whole.length - dataSectionBytes) {
                assertRejected(Arrays.copyOf(whole, length), "truncated");
            }
        }
    }
}
