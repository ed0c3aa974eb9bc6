package org.calx.app.bank;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One booked {@code Ntry}. A batch is split into its transactions if their amounts come to the entry's. If the details contradict the entry
 * or cover only a part of it, it stays whole and carries the reason, so that nobody is credited with another payer's money.
 */
final class CamtEntry {
    private static final int DATE_LENGTH = 10;
    /** Sub-families of the ISO bank transaction codes for returns and reversals of transfers, ACH payments, direct debits and cheques. */
    private static final Set<String> REVERSAL_CODES =
            Set.of("RRTN", "RPCR", "ARET", "AREV", "UPDD", "PRDD", "RCDD", "UPCQ", "CQRV");
    /** SWIFT's transaction type of a returned item, with which German banks begin their proprietary code. */
    private static final String RETURNED_ITEM = "NRTI";

    private final CamtFile file;
    private final XmlNode entry;
    private final String account;
    private final long micros;
    private final List<XmlNode> transactions;

    CamtEntry(CamtFile file, XmlNode entry, String account) {
        this.file = file;
        this.entry = entry;
        this.account = account;
        micros = file.micros(entry);
        transactions =
                entry.all("NtryDtls").flatMap(details -> details.all("TxDtls")).toList();
    }

    /** Appends the entry, or its transactions, to the statement's earlier entries. */
    void addTo(List<BankEntry> entries) {
        String doubt = doubt();
        boolean isSplit = doubt.isEmpty() && transactions.size() > 1;
        int day = day();
        for (int i = 0; i < (isSplit ? transactions.size() : 1); i++) {
            List<XmlNode> own = isSplit ? List.of(transactions.get(i)) : transactions;
            List<String> texts = new ArrayList<>();
            (isSplit ? own.getFirst() : entry).texts(texts::add);
            long part = isSplit ? bookedMicros(own.getFirst()).orElseThrow() : micros;
            String key = EntryKeys.of(account, reference() + (isSplit ? "." + (i + 1) : ""), day, part, texts, entries);
            boolean isReversal = isReversal(entry) || own.stream().anyMatch(CamtEntry::isReversal);
            String ownDoubt = doubt.isEmpty() ? remittanceDoubt(own) : doubt;
            entries.add(new BankEntry(
                    "line " + entry.line, day, part, micros, key, texts, isReversal, identifiers(own), ownDoubt));
        }
    }

    /** One transfer can pay several creditor references, so its amount is not all for one of them. */
    private static String remittanceDoubt(List<XmlNode> own) {
        long references = own.stream()
                .flatMap(transaction -> transaction.all("RmtInf"))
                .flatMap(remittance -> remittance.all("Strd"))
                .map(structured -> References.letters(structured.text("CdtrRefInf", "Ref")))
                .filter(reference -> !reference.isEmpty())
                .distinct()
                .count();
        return references > 1 ? "pays " + references + " creditor references with one amount" : "";
    }

    /** The bank's own; NtryRef counts within the statement alone. */
    private String reference() {
        String reference = entry.text("AcctSvcrRef");
        return reference.isEmpty() && transactions.size() == 1
                ? transactions.getFirst().text("Refs", "AcctSvcrRef")
                : reference;
    }

    private String doubt() {
        if (transactions.size() > 1) {
            return batchDoubt();
        }
        long declared = entry.all("NtryDtls")
                .map(details -> details.text("Btch", "NbOfTxs"))
                .filter(count -> count.matches("[0-9]{1,15}"))
                .mapToLong(Long::parseLong)
                .sum();
        if (declared > 1) {
            return "is a batch of " + declared + " transactions, of which the statement lists " + transactions.size();
        }
        return transactions.isEmpty() ? "" : singleDoubt(transactions.getFirst());
    }

    private String batchDoubt() {
        long sum = 0;
        for (XmlNode transaction : transactions) {
            Optional<Long> part = bookedMicros(transaction);
            if (part.isEmpty()) {
                return "is a batch of " + transactions.size() + " transactions, and the one in line " + transaction.line
                        + " has no amount in " + file.currency(entry);
            }
            sum = Math.addExact(sum, part.get());
        }
        return sum == micros
                ? ""
                : "its " + transactions.size() + " transactions come to " + BankStatement.amount(sum) + ", not to "
                        + BankStatement.amount(micros);
    }

    /** A single payment counts with what arrived: its amount, less the charges that the bank states. */
    private String singleDoubt(XmlNode transaction) {
        Optional<Long> stated = bookedMicros(transaction);
        if (stated.isEmpty()) {
            // Banks on the way deduct from the instructed amount without stating it, but they add nothing.
            stated = micros(transaction, "AmtDtls", "InstdAmt", "Amt").filter(instructed -> micros > instructed);
        }
        if (stated.isEmpty() || stated.get() == micros) {
            return "";
        }
        long deducted = stated.get() - micros;
        return deducted > 0 && (deducted == chargesMicros(transaction) || deducted == chargesMicros(entry))
                ? ""
                : "its transaction is of " + BankStatement.amount(stated.get()) + ", not of "
                        + BankStatement.amount(micros);
    }

    /** A transaction's amount in the account's currency. */
    private Optional<Long> bookedMicros(XmlNode transaction) {
        return micros(transaction, "Amt")
                .or(() -> micros(transaction, "AmtDtls", "TxAmt", "Amt"))
                .or(() -> micros(transaction, "AmtDtls", "CntrValAmt", "Amt"));
    }

    private Optional<Long> micros(XmlNode transaction, String... path) {
        String own = transaction.text("CdtDbtInd");
        return transaction
                .find(path)
                .filter(this::isInEntryCurrency)
                .map(amount -> file.micros(amount, own.isEmpty() ? entry.text("CdtDbtInd") : own));
    }

    private boolean isInEntryCurrency(XmlNode amount) {
        return amount.currency.equalsIgnoreCase(file.currency(entry));
    }

    /** Up to version 2 each charge is a {@code Chrgs}; later one {@code Chrgs} holds a total, records, or both. */
    private long chargesMicros(XmlNode owner) {
        return owner.all("Chrgs")
                .flatMap(charges -> charges.find("Amt")
                        .or(() -> charges.find("TtlChrgsAndTaxAmt"))
                        .map(Stream::of)
                        .orElseGet(() -> charges.all("Rcrd").flatMap(record -> record.all("Amt"))))
                .filter(this::isInEntryCurrency)
                .map(amount -> file.micros(amount, "CRDT"))
                .reduce(0L, Math::addExact);
    }

    /** Of an entry or a transaction. Banks differ in which of these marks they set. */
    private static boolean isReversal(XmlNode node) {
        return Set.of("true", "1").contains(node.text("RvslInd"))
                || node.find("RtrInf").isPresent()
                || REVERSAL_CODES.contains(node.text("BkTxCd", "Domn", "Fmly", "SubFmlyCd"))
                || node.text("BkTxCd", "Prtry", "Cd").startsWith(RETURNED_ITEM)
                || Reversals.isNamedIn(node.text("AddtlNtryInf"))
                || Reversals.isNamedIn(node.text("AddtlTxInf"));
    }

    private Set<String> identifiers(List<XmlNode> own) {
        Stream<String> ofTransactions = own.stream()
                .flatMap(transaction -> Stream.of(
                        transaction.text("Refs", "EndToEndId"),
                        transaction.text("Refs", "TxId"),
                        transaction.text("Refs", "UETR"),
                        transaction.text("RltdPties", "DbtrAcct", "Id", "IBAN"),
                        transaction.text("RltdPties", "CdtrAcct", "Id", "IBAN")));
        return Stream.concat(Stream.of(reference()), ofTransactions)
                .filter(id -> EntryKeys.isReference(id) && !id.equals(account))
                .collect(Collectors.toSet());
    }

    private int day() {
        String text = Stream.of("BookgDt", "ValDt")
                .map(date -> entry.text(date, "Dt") + entry.text(date, "DtTm"))
                .filter(date -> !date.isEmpty())
                .findFirst()
                .orElseThrow(() -> file.reject(entry, "the entry has no booking date"));
        try {
            return (int) LocalDate.parse(text.substring(0, Math.min(DATE_LENGTH, text.length())))
                    .toEpochDay();
        } catch (DateTimeException e) {
            throw file.reject(entry, "'" + text + "' is no date");
        }
    }
}
