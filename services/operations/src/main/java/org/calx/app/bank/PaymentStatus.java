package org.calx.app.bank;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bank's answer to one {@link CreditTransfer}, from an ISO 20022 pain.002 of any version.
 *
 * @param id the instruction's
 * @param reason the bank's codes and text; may be empty
 */
public record PaymentStatus(String id, Outcome outcome, String reason) {
    private static final Set<String> DUPLICATE = Set.of("AM05", "DUPL", "DU01", "DU02", "DU03", "DU04", "DU05");

    /** What the answer proves. */
    public enum Outcome {
        /** The bank has the instruction, and may still pay it. */
        RECEIVED,
        /** The money has left the account. */
        SETTLED,
        /** The bank will not pay it. */
        REJECTED
    }

    /** The answers in a file; empty if it is another kind of file. @throws org.calx.app.UserError if it is damaged XML */
    public static Optional<List<PaymentStatus>> read(Path file) {
        if (!CamtReader.isXml(file)) {
            return Optional.empty();
        }
        XmlNode root = CamtReader.document(file);
        return root.find("CstmrPmtStsRpt")
                .or(() -> root.find("Document", "CstmrPmtStsRpt"))
                .map(PaymentStatus::of);
    }

    /** Banks answer for the message, the block or the transaction. A message has one transaction, so the innermost status is its own. */
    private static List<PaymentStatus> of(XmlNode report) {
        List<XmlNode> blocks = report.all("OrgnlPmtInfAndSts").toList();
        List<XmlNode> group = report.all("OrgnlGrpInfAndSts").toList();
        String messageId = report.text("OrgnlGrpInfAndSts", "OrgnlMsgId");
        if (blocks.isEmpty()) {
            return List.of(of(messageId, group));
        }
        return blocks.stream()
                .flatMap(block -> {
                    List<XmlNode> outer =
                            Stream.concat(Stream.of(block), group.stream()).toList();
                    String id = firstText(block.text("OrgnlPmtInfId"), messageId);
                    return block.find("TxInfAndSts").isEmpty()
                            ? Stream.of(of(id, outer))
                            : block.all("TxInfAndSts")
                                    .map(transaction -> of(
                                            firstText(
                                                    transaction.text("OrgnlEndToEndId"),
                                                    transaction.text("OrgnlInstrId"),
                                                    id),
                                            Stream.concat(Stream.of(transaction), outer.stream())
                                                    .toList()));
                })
                .toList();
    }

    /** A duplicate is rejected because the bank has the original, which it may pay. */
    private static PaymentStatus of(String id, List<XmlNode> innermostFirst) {
        String code = firstText(innermostFirst.stream()
                .map(level -> level.text("TxSts") + level.text("PmtInfSts") + level.text("GrpSts"))
                .toArray(String[]::new));
        List<XmlNode> reasons =
                innermostFirst.stream().flatMap(level -> level.all("StsRsnInf")).toList();
        boolean isDuplicate = reasons.stream().anyMatch(reason -> DUPLICATE.contains(reason.text("Rsn", "Cd")));
        Outcome outcome =
                switch (code) {
                    case "ACSC", "ACCC" -> Outcome.SETTLED;
                    // Without a standard reason code, a rejection may be of a duplicate too.
                    case "RJCT", "CANC" ->
                        isDuplicate || mentionsDuplicate(reasons) ? Outcome.RECEIVED : Outcome.REJECTED;
                    default -> Outcome.RECEIVED;
                };
        return new PaymentStatus(id, outcome, text(reasons));
    }

    private static boolean mentionsDuplicate(List<XmlNode> reasons) {
        return text(reasons).matches("(?is).*(dupli|doppel).*");
    }

    private static String text(List<XmlNode> reasons) {
        return reasons.stream()
                .flatMap(reason ->
                        Stream.of(reason.text("Rsn", "Cd"), reason.text("Rsn", "Prtry"), reason.text("AddtlInf")))
                .filter(text -> !text.isEmpty())
                .distinct()
                .collect(Collectors.joining(" "))
                .replaceAll("\\p{C}", " ");
    }

    private static String firstText(String... texts) {
        return Stream.of(texts).filter(EntryKeys::isReference).findFirst().orElse("");
    }
}
