package org.calx.consortium.internal.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.calx.consortium.Entry;
import org.calx.consortium.LedgerJson;
import org.calx.consortium.internal.chain.Genesis;
import org.calx.consortium.internal.chain.Receipt;
import org.calx.report.Seeds;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Real validators signed this receipt in {@code ConsortiumLongTest}, after an admission, a removal and a suspension, and CometBFT's own code
 * verified it there.
 */
class ReceiptTest {
    private final String genesisFile = resource("genesis.json");
    private final Genesis genesis = Genesis.parse(genesisFile);
    private final String text = resource("receipt.json");
    private final Receipt receipt = Receipt.parse(text);

    ReceiptTest() throws IOException {}

    @Test
    void itFollowsThreeChangesOfValidatorsFromTheGenesisFile() {
        assertThat(receipt.block().handovers()).hasSize(3);
        assertThat(receipt.verify(genesis).validators()).isEqualTo(3);
        assertThat(receipt.signedEntry().body().entry()).isInstanceOf(Entry.Fixing.class);
    }

    @Test
    void itNeedsItsOwnLedgerEveryHandoverAndEnoughSignatures() {
        Genesis other = new Genesis("other", genesis.time(), genesis.founders());
        assertThatIllegalArgumentException()
                .isThrownBy(() -> receipt.verify(other))
                .withMessageContaining("another ledger");
        JsonNode header = receipt.block().signedHeader();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Receipt.SignedBlock(List.of(), header).verify(genesis))
                .withMessageContaining("do not follow from the genesis file");
        ((ObjectNode) header.at("/commit/signatures/0")).put("block_id_flag", 1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> receipt.verify(genesis))
                .withMessageContaining("only 2 of 3");
    }

    @Test
    void noDamageMakesItProveSomethingElse() {
        long seed = Seeds.get();
        Random random = new Random(seed);
        Receipt.Signatures original = receipt.verify(genesis);
        String compact = LedgerJson.write(receipt);
        int refused = 0;
        for (int i = 0; i < 200; i++) {
            char[] damaged = compact.toCharArray();
            damaged[random.nextInt(damaged.length)] = "019aF\"{[,- ".charAt(random.nextInt(11));
            try {
                Receipt read = Receipt.parse(new String(damaged));
                Receipt.Signatures signatures = read.verify(genesis);
                assertThat(signatures).isEqualTo(original);
                assertThat(read.member()).isEqualTo(receipt.member());
                assertThat(read.signedEntry().id())
                        .isEqualTo(receipt.signedEntry().id());
            } catch (IllegalArgumentException expected) {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(100);
    }

    @Test
    void anEditedGenesisFileIsRefused() {
        assertThat(Genesis.parse(genesisFile.replace("\n", "\r\n"))).isEqualTo(genesis);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Genesis.parse(genesisFile.replaceFirst("\"power\" : \"1\"", "\"power\" : \"9\"")))
                .withMessageContaining("edited");
    }

    @Test
    void aMalformedFileIsRefusedWithItsCause() {
        Map.of(
                        " ",
                        "it is empty",
                        "{\n// note\n}",
                        "its JSON is malformed in line 2",
                        genesisFile.replace("\"VENUE\"", "\"venue\""),
                        "the field founders.member.role is missing or has a wrong value",
                        genesisFile.replace("\"founders\"", "\"note\": 1, \"founders\""),
                        "the field note is unknown")
                .forEach((file, cause) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> Genesis.parse(file))
                        .withMessage(cause));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = ReceiptTest.class.getResourceAsStream("/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
