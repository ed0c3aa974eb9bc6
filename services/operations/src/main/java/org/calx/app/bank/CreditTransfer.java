package org.calx.app.bank;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.calx.model.Currency;

/**
 * One payment instruction to a bank, as ISO 20022 pain.001.001.09.
 *
 * @param id identifies the message, the payment block and the transaction alike; at most 35 characters
 * @param amountMicros in whole cents
 * @param remittance the text that the creditor sees
 */
public record CreditTransfer(
        String id, Currency currency, long amountMicros, Party debtor, Party creditor, String remittance) {
    private static final int MAX_NAME = 70;
    private static final String XML = """
        <?xml version="1.0" encoding="UTF-8"?>
        <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">
          <CstmrCdtTrfInitn>
            <GrpHdr>
              <MsgId>%1$s</MsgId><CreDtTm>%2$s</CreDtTm><NbOfTxs>1</NbOfTxs><CtrlSum>%3$s</CtrlSum>
              <InitgPty><Nm>%4$s</Nm></InitgPty>
            </GrpHdr>
            <PmtInf>
              <PmtInfId>%1$s</PmtInfId><PmtMtd>TRF</PmtMtd><BtchBookg>false</BtchBookg><NbOfTxs>1</NbOfTxs><CtrlSum>%3$s</CtrlSum>
              <PmtTpInf><SvcLvl><Cd>URGP</Cd></SvcLvl></PmtTpInf>
              <ReqdExctnDt><Dt>%5$s</Dt></ReqdExctnDt>
              <Dbtr><Nm>%4$s</Nm></Dbtr><DbtrAcct><Id>%6$s</Id></DbtrAcct><DbtrAgt><FinInstnId>%7$s</FinInstnId></DbtrAgt>
              <CdtTrfTxInf>
                <PmtId><InstrId>%1$s</InstrId><EndToEndId>%1$s</EndToEndId></PmtId>
                <Amt><InstdAmt Ccy="%8$s">%3$s</InstdAmt></Amt>
                %9$s<Cdtr><Nm>%10$s</Nm></Cdtr><CdtrAcct><Id>%11$s</Id></CdtrAcct>
                <RmtInf><Ustrd>%12$s</Ustrd></RmtInf>
              </CdtTrfTxInf>
            </PmtInf>
          </CstmrCdtTrfInitn>
        </Document>
        """;

    /** An account and its holder. */
    public record Party(String name, BankAccount account) {}

    /** The message, for urgent execution on the day of its creation. */
    public String toXml(Instant created) {
        String debtorBic = debtor.account.bic();
        String creditorBic = creditor.account.bic();
        return XML.formatted(
                id,
                created.truncatedTo(ChronoUnit.SECONDS),
                BankStatement.amount(amountMicros),
                name(debtor),
                created.atOffset(ZoneOffset.UTC).toLocalDate(),
                number(debtor.account),
                debtorBic.isEmpty() ? "<Othr><Id>NOTPROVIDED</Id></Othr>" : "<BICFI>" + debtorBic + "</BICFI>",
                currency,
                creditorBic.isEmpty()
                        ? ""
                        : "<CdtrAgt><FinInstnId><BICFI>" + creditorBic + "</BICFI></FinInstnId></CdtrAgt>",
                name(creditor),
                number(creditor.account),
                escape(remittance));
    }

    private static String number(BankAccount account) {
        return (account.isIban() ? "<IBAN>%s</IBAN>" : "<Othr><Id>%s</Id></Othr>").formatted(account.number());
    }

    private static String name(Party party) {
        int[] points = party.name.codePoints().limit(MAX_NAME).toArray();
        return escape(new String(points, 0, points.length));
    }

    private static String escape(String text) {
        return text.replaceAll("\\p{C}", " ")
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;");
    }

    /** Reads a file of {@link #toXml}, as a bank would. @throws org.calx.app.UserError if it is no XML */
    public static CreditTransfer read(Path file) {
        XmlNode block =
                CamtReader.document(file).find("CstmrCdtTrfInitn", "PmtInf").orElseThrow();
        XmlNode transaction = block.find("CdtTrfTxInf").orElseThrow();
        XmlNode amount = transaction.find("Amt", "InstdAmt").orElseThrow();
        return new CreditTransfer(
                transaction.text("PmtId", "EndToEndId"),
                BankStatement.currency(amount.currency),
                BankStatement.micros(new BigDecimal(amount.text())),
                party(block, "Dbtr"),
                party(transaction, "Cdtr"),
                transaction.text("RmtInf", "Ustrd"));
    }

    private static Party party(XmlNode node, String role) {
        return new Party(
                node.text(role, "Nm"),
                new BankAccount(
                        node.text(role + "Agt", "FinInstnId", "BICFI"),
                        node.text(role + "Acct", "Id", "IBAN") + node.text(role + "Acct", "Id", "Othr", "Id")));
    }
}
