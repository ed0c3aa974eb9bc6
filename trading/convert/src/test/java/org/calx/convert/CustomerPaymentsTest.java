package org.calx.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.prowidesoftware.swift.model.SwiftMessage;
import com.prowidesoftware.swift.model.Tag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.calx.convert.Converter.Converted;
import org.junit.jupiter.api.Test;

/** MT103 and MT101, with Prowide as the reader of what is written. */
class CustomerPaymentsTest {
    private static final String MT103 = """
            {1:F01GOLDUS33AXXX0000000000}{2:I103BARCGB2LXXXXN}{4:
            :20:REF-1
            :23B:CRED
            :32A:261203EUR920,
            :33B:USD1000,
            :36:0,92
            :50K:/12345678
            ACME AI INC
            1 MAIN STREET
            AUSTIN TX
            :52A:CHASUS33XXX
            :57A:DEUTDEFFXXX
            :59F:/DE89370400440532013000
            1/GPU CLOUD GMBH
            2/RINGSTRASSE 5
            3/DE/KOELN
            :70:/ROC/INV-7
            DECEMBER HOURS
            :71A:OUR
            -}""";

    private static List<Converted> all(String text, String format, Map<Field, String> overrides) {
        return Converter.convert(text, format, overrides, Instant.parse("2026-12-01T10:00:00Z"));
    }

    private static Converted convert(String text, String format) {
        return all(text, format, Map.of()).getFirst();
    }

    private static List<String> tags(String message) throws IOException {
        return SwiftMessage.parse(message).getBlock4().getTags().stream()
                .map((Tag tag) -> tag.getName() + " " + tag.getValue().replace("\r", ""))
                .toList();
    }

    @Test
    void anMt103ComesBackUnchangedFromPacs008() throws IOException {
        Converted xml = convert(MT103, "iso20022");
        assertThat(xml.text().replaceAll(">\\s+<", "><"))
                .contains(
                        "<EndToEndId>INV-7</EndToEndId>",
                        "<InstdAmt Ccy=\"USD\">1000</InstdAmt><XchgRate>0.92</XchgRate><ChrgBr>DEBT</ChrgBr>",
                        "<Dbtr><Nm>ACME AI INC</Nm><PstlAdr><AdrLine>1 MAIN STREET</AdrLine><AdrLine>AUSTIN TX</AdrLine>",
                        "<Cdtr><Nm>GPU CLOUD GMBH</Nm><PstlAdr><TwnNm>KOELN</TwnNm><Ctry>DE</Ctry>",
                        "<IBAN>DE89370400440532013000</IBAN>");
        Converted back = convert(xml.text(), "mt");
        assertThat(List.of(xml, back)).allMatch(each -> each.losses().isEmpty());
        assertThat(tags(back.text())).isEqualTo(tags(MT103));
    }

    @Test
    void whatMt103CannotHoldIsReportedAndNoTextStartsAField() throws IOException {
        Map<Field, String> given = Map.of(
                Field.CREDITOR_NAME, ":71A:BEN Müller",
                Field.DEBTOR_ADDRESS_1, "-}",
                Field.CHARGES, "service_level",
                Field.REMITTANCE, "x".repeat(35) + ":32A:261203EUR9,");
        Converted message = all(MT103, "mt", given).getFirst();
        assertThat(message.losses())
                .hasSize(4)
                .contains(
                        "creditor_name ':71A:BEN Müller' becomes '.71A:BEN Muller'",
                        "charges 'service_level' becomes 'shared'");
        assertThat(tags(message.text())).hasSameSizeAs(tags(MT103));
        assertThat(convert(MT103.replace("OUR\n", "BEN\n:71F:EUR5,\n"), "iso20022")
                        .losses())
                .containsExactly("field 71F 'EUR5,' is not converted");
        assertThatThrownBy(() -> all(MT103, "mt", Map.of(Field.DEBTOR_ADDRESS_3, "a", Field.DEBTOR_TOWN, "b")))
                .hasMessageContaining("more than 4 lines");
    }

    @Test
    void aBankWithoutABicAndAReturnAreRejected() {
        String byName = MT103.replace(":57A:DEUTDEFFXXX", ":57D:SOME BANK");
        assertThatThrownBy(() -> convert(byName, "iso20022")).hasMessageContaining("--set creditor_agent=BIC");
        assertThat(all(byName, "iso20022", Map.of(Field.CREDITOR_AGENT, "DEUTDEFF"))
                        .getFirst()
                        .losses())
                .containsExactly("field 57D 'SOME BANK' is not converted");
        assertThatThrownBy(() -> convert(MT103.replace("OUR\n", "OUR\n:72:/RETN/59\n/AC01/\n"), "iso20022"))
                .hasMessageContaining("return");
    }

    @Test
    void eachTransactionOfAnMt101BecomesAMessageWithItsOwnId() throws IOException {
        Path sample = Path.of("../../../shared/data/swift_mt_samples/MT101.fin");
        assumeTrue(Files.exists(sample), "shared/data/swift_mt_samples is not beside the checkout");
        String single = Files.readString(sample);
        Converted xml = convert(single, "iso20022");
        assertThat(xml.losses()).isEmpty();
        assertThat(tags(convert(xml.text(), "mt").text()))
                .containsAll(tags(single).stream()
                        .filter(tag -> tag.matches("(?s)(21|30|5|7).*"))
                        .toList());
        String batch = single.replace("-}", ":21:SECOND\n:32B:USD5,\n:59A:DEUTDEFF\n:71A:OUR\n-}");
        List<Converted> both = all(batch, "iso20022", Map.of());
        assertThat(both).hasSize(2);
        assertThat(both.getLast().text())
                .contains("<MsgId>SECOND<", "<Id>344110001637<", "\"USD\">5<")
                .doesNotContain("CIBKCNBJ");
    }
}
