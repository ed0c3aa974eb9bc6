package org.calx.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.prowidesoftware.swift.model.mt.mt1xx.MT103;
import com.prowidesoftware.swift.model.mt.mt2xx.MT202;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.calx.convert.Converter.Converted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Messages that are easy to read as something else. */
class MisreadsTest {
    private static final String THIRTY = "123456789012345678901234567890";
    private static final String FILL = "35=8|49=V|56=B|37=9|55=X|54=1|32=4|31=2.5|";

    private static String mt(int type, String fields) {
        return "{1:F01GOLDUS33AXXX0000000000}{2:I" + type + "BARCGB2LXXXXN}{4:\n" + fields.replace('|', '\n') + "\n-}";
    }

    private static String mt202(String fields) {
        return mt(202, ":20:A|:21:B|:32A:261203USD5,|" + fields);
    }

    private static String mt103(String fields) {
        return mt(103, ":20:A|:23B:CRED|:32A:261203USD5,|:50K:/1|ANN|:59:/2|BOB|" + fields + ":71A:SHA");
    }

    private static String fix(String body) {
        String text = "8=FIX.4.4|9=" + body.length() + "|" + body;
        return text + "10=%03d|\n".formatted(text.replace('|', '\u0001').chars().sum() % 256);
    }

    private static List<Converted> all(String text, String format) {
        return Converter.convert(text, format, Map.of(), Instant.EPOCH);
    }

    private static Converted one(String text, String format) {
        return all(text, format).getFirst();
    }

    private static Converted with(String text, Map<Field, String> values) {
        return Converter.convert(text, "mt", values, Instant.EPOCH).getFirst();
    }

    private static String field(String text, String name) {
        return JsonMapper.shared().readTree(one(text, "json").text()).path(name).asString("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"//FW123456780", "//BL50070010", "/C", "/D//SC401234"})
    void aClearingCodeOrAMarkIsNoAccount(String identifier) {
        String text = mt202(":52A:" + identifier + "|CHASUS33|:58A:" + identifier + "|DEUTDEFF");
        assertThat(one(text, "json").text()).contains("CHASUS33", "DEUTDEFF").doesNotContain("_account");
        assertThat(one(text, "json").losses()).isNotEmpty().allMatch(loss -> loss.matches("field 5[28]A's c.*"));
    }

    @Test
    void anAccountAfterAMarkIsProwidesAndNoAccountIsWrittenAsAMark() {
        String text = mt202(":58A:/C/4410|DEUTDEFF");
        assertThat(field(text, "creditor_account"))
                .isEqualTo(MT202.parse(text).getField58A().getAccount())
                .isEqualTo("4410");
        assertThatThrownBy(() -> with(text, Map.of(Field.CREDITOR_ACCOUNT, "C/1")))
                .hasMessageContaining("would be read as");
        assertThatThrownBy(() -> one(mt103("").replace(":59:/2", ":59://CH123456"), "json"))
                .hasMessageContaining("--set creditor_account");
    }

    @ParameterizedTest
    @CsvSource({
        THIRTY + "|ab, " + THIRTY + "ab, '', 0",
        THIRTY + "|ab|RENT, " + THIRTY + "ab, RENT, 0",
        THIRTY + "|ab///URI/RENT, " + THIRTY + "ab, /URI/RENT, 0",
        THIRTY + "|/INV/7, " + THIRTY + ", /INV/7, 0",
        THIRTY + "|ab RENT FOR MAY, " + THIRTY + ", ab RENT FOR MAY, 1",
        "R1//INV/7|MAY, R1, /INV/7 MAY, 0",
        "R1|ab, R1, ab, 0"
    })
    void aReferenceEndsWhereItsSenderEndedIt(String lines, String reference, String remittance, int losses) {
        String text = mt103(":70:/ROC/" + lines + "|");
        assertThat(List.of(field(text, "related_reference"), field(text, "remittance")))
                .containsExactly(reference, remittance);
        assertThat(one(text, "json").losses()).hasSize(losses);
    }

    @Test
    void aWrittenReferenceThatFillsItsLineTakesNoTextWithIt() {
        String text = with(mt103(""), Map.of(Field.RELATED_REFERENCE, THIRTY, Field.REMITTANCE, "RENT"))
                .text();
        assertThat(List.of(field(text, "related_reference"), field(text, "remittance")))
                .containsExactly(THIRTY, "RENT");
    }

    @Test
    void aShortLineOfANarrativeEndsAWord() {
        assertThat(field(mt202(":58A:DEUTDEFF|:72:/BNF/MARGIN 12|//34 LOTS"), "text"))
                .isEqualTo("MARGIN 12 34 LOTS");
    }

    @Test
    void controlTotalsMustFitTheirEntries() {
        String xml = one(mt103(""), "pacs.008").text().replaceFirst("(?s)<CdtTrfTxInf>.*</CdtTrfTxInf>", "$0$0");
        String count = "<NbOfTxs>1</NbOfTxs>";
        assertThatThrownBy(() -> all(xml, "json"))
                .hasMessageContaining("NbOfTxs is '1', but the number of entries is 2");
        assertThat(all(xml.replace(count, "<NbOfTxs>2</NbOfTxs><CtrlSum>10.00</CtrlSum>"), "json"))
                .hasSize(2);
        assertThatThrownBy(() -> all(xml.replace(count, "<CtrlSum>1</CtrlSum>"), "json"))
                .hasMessageContaining("the sum of the amounts is 10");
        assertThatThrownBy(
                        () -> all(xml.replace(count, "<TtlIntrBkSttlmAmt Ccy=\"EUR\">10</TtlIntrBkSttlmAmt>"), "json"))
                .hasMessageContaining("another currency");

        String request = one(mt(101, ":20:A|:30:261203|:21:B|:32B:USD5,|:50H:/1|ANN|:59:/2|BOB|:71A:SHA"), "pain.001")
                .text();
        assertThatThrownBy(() -> all(request.replace("</PmtMtd>", "</PmtMtd><CtrlSum>50</CtrlSum>"), "json"))
                .hasMessageContaining("PmtInf/CtrlSum is '50'");
        assertThatThrownBy(() ->
                        all(fix("35=J|49=A|56=B|70=9|71=0|54=2|55=X|53=9|6=2|75=20261201|78=1|79=a|80=7|"), "json"))
                .hasMessageContaining("tag 53 is '9'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"150=H|", "150=G|", "20=1|150=4|"})
    void aLogWithABustOrCorrectionConfirmsNothing(String mark) {
        assertThatThrownBy(() -> all(fix(FILL + "17=e1|150=F|") + fix(FILL + "17=e2|19=e1|" + mark), "json"))
                .hasMessageContainingAll("message 2", "cancellation", "the fill 'e1'");
    }

    @Test
    void aSpreadIsConfirmedOnceAndACutMessageIsNotSkipped() {
        String spread = fix(FILL + "17=e1|150=F|442=3|");
        String leg = fix(FILL + "17=e2|150=F|442=2|");
        assertThat(all(spread + leg, "json")).map(each -> each.text() != null).containsExactly(false, true);
        assertThat(one(spread, "json").text()).contains("e1");
        assertThatThrownBy(() -> all(spread.substring(5) + leg, "json"))
                .hasMessageContaining("message 1 has no BeginString");
        assertThatThrownBy(() -> all(spread + leg.substring(5), "json"))
                .hasMessageContaining("message 2 has no BeginString");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-03 10:00:00Z", "2026-12-03T18:00:00+0800", "2026-12-03 05:00:00-05:00"})
    void aTimeIsReadAsDatabasesWriteIt(String time) {
        assertThat(field("{\"type\": \"trade\", \"trade_time\": \"" + time + "\"}", "trade_time"))
                .isEqualTo("2026-12-03T10:00:00Z");
    }

    @Test
    void aPaymentWithItsCancellationOrCoverIsRejected() {
        assertThatThrownBy(() -> all(mt103("") + mt(192, ":20:C|:21:A"), "iso20022"))
                .hasMessageContaining("'mt192' is a cancellation");
        assertThatThrownBy(() -> all(mt202(":58A:DEUTDEFF|:50K:ANN|:52A:CHASUS33|:59:BOB"), "json"))
                .hasMessageContaining("cover payment");
    }

    @Test
    void aResentFillOrAStatusIsConfirmedOnceAndKeepsItsOwnSide() {
        String log = fix(FILL + "17=e1|150=F|")
                + fix(FILL + "43=Y|17=e1|150=F|")
                + fix(FILL + "17=0|20=3|150=1|")
                + fix(FILL + "17=e2|150=F|");
        assertThat(all(log, "json")).map(Converted::to).map(to -> to != null).containsExactly(true, false, false, true);

        String report = fix(
                "35=AE|49=V|56=B|571=r|55=X|32=1|31=2|75=20261201|60=20261201-10:00:00|552=2|54=1|37=a|54=2|37=b|1=theirs|");
        assertThat(field(report, "account")).isEmpty();
    }

    @Test
    void aTimeWithoutAZoneStaysOne() {
        String text = mt(
                515,
                ":16R:GENL|:20C::SEME//C|:23G:NEWM|:16S:GENL|:16R:CONFDET|:98C::TRAD//20261201100002|:98A::SETT//20261201"
                        + "|:90B::DEAL//ACTU/USD2,|:22H::BUSE//BUYI|:36B::CONF//UNIT/4,|:35B:/TS/X|:16S:CONFDET");
        Converted xml = one(text, "iso20022");
        assertThat(xml.losses()).isEmpty();
        assertThat(xml.text()).contains("<DtTm>2026-12-01T10:00:02</DtTm>");
        assertThat(one(xml.text(), "mt").text()).contains(":98C::TRAD//20261201100002");
        assertThatThrownBy(() -> one(text, "fix")).hasMessageContaining("--set trade_time");
    }

    @Test
    void mt103HasTheFieldsThatItsChargesAndCurrenciesRequire() {
        String text = with(mt103(""), Map.of(Field.CHARGES, "creditor")).text();
        assertThat(MT103.parse(text).getField71F().getFirst().getValue()).isEqualTo("USD0,");
        assertThat(MT103.parse(text).getField33B().getValue()).isEqualTo("USD5,");
        assertThat(one(text, "json").losses()).isEmpty();
        assertThatThrownBy(
                        () -> with(mt103(""), Map.of(Field.INSTRUCTED_CURRENCY, "EUR", Field.INSTRUCTED_AMOUNT, "4")))
                .hasMessageContaining("--set rate");
    }

    @Test
    void aHeaderWithOtherPartiesIsALoss() {
        String header = "<AppHdr><Fr><FIId><FinInstnId><BICFI>%s</BICFI></FinInstnId></FIId></Fr></AppHdr>";
        String xml =
                one(mt103(""), "pacs.008").text().replaceFirst("<\\?.*\\?>", "<Envelope>" + header) + "</Envelope>";
        assertThat(one(xml.formatted("GOLDUS33"), "json").losses()).isEmpty();
        assertThat(field(xml.formatted("CHASUS33"), "sender")).isEqualTo("GOLDUS33XXX");
        assertThat(one(xml.formatted("CHASUS33"), "json").losses())
                .singleElement()
                .asString()
                .contains("AppHdr/Fr");
    }
}
