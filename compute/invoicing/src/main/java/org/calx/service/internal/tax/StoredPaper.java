package org.calx.service.internal.tax;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.service.Invoice;
import org.calx.service.method.ApiJson;
import org.calx.service.store.Transaction;

/**
 * A paper as it was issued.
 *
 * @param prefix its number without the serial
 * @param subject its month, currency and part, and its version after a correction; or the number of the paper that it cancels
 * @param addressee a digest, so that one number never has two
 * @param content with the addressee's counterparty as both seller and buyer
 * @param particulars empty for a paper from before 0.6
 */
record StoredPaper(
        String prefix,
        long serial,
        int accountId,
        String subject,
        LocalDate issued,
        String addressee,
        Invoice content,
        Optional<Particulars> particulars) {

    private static final Pattern NUMBER = Pattern.compile("([A-Z0-9-]+)-(\\d{6,18})");

    /**
     * What tax law and EN 16931 ask for beyond the amounts.
     *
     * @param terms encoded {@link TaxTerms}
     * @param supplierId the provider in whose name it is issued; 0 for none
     * @param lastDate the end of the period that it covers
     */
    record Particulars(
            String terms, int supplierId, String venueName, String venueCountry, LocalDate lastDate, Addressee to) {
        Particulars addressedTo(Addressee other) {
            return new Particulars(terms, supplierId, venueName, venueCountry, lastDate, other);
        }
    }

    /**
     * To whom a paper is made out.
     *
     * @param party empty if a request named it, because the venue stores only the details that an account has saved
     */
    record Addressee(Optional<Invoice.Party> party, String country) {}

    static List<StoredPaper> select(Transaction sql, String condition, Object... arguments) {
        return sql.query(
                "SELECT series, serial, account, subject, issued, addressee, content, particulars FROM calx_paper WHERE "
                        + condition,
                row -> new StoredPaper(
                        row.getString(1),
                        row.getLong(2),
                        row.getInt(3),
                        row.getString(4),
                        LocalDate.parse(row.getString(5)),
                        row.getString(6),
                        ApiJson.MAPPER.readValue(row.getString(7), Invoice.class),
                        Optional.ofNullable(row.getString(8))
                                .map(json -> ApiJson.MAPPER.readValue(json, Particulars.class))),
                arguments);
    }

    static Optional<StoredPaper> byNumber(Transaction sql, String text) {
        Matcher number = NUMBER.matcher(text);
        return number.matches()
                ? select(sql, "series = ? AND serial = ?", number.group(1), Long.parseLong(number.group(2))).stream()
                        .findFirst()
                : Optional.empty();
    }

    static String digest(Invoice.Party addressee) {
        return UUID.nameUUIDFromBytes(
                        ApiJson.MAPPER.writeValueAsString(addressee).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    static Invoice.Party named(String name) {
        return new Invoice.Party(
                name, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    PaperSeries series() {
        return PaperSeries.valueOf(prefix.split("-")[0]);
    }

    boolean isCredit() {
        return prefix.startsWith(series() + PaperSeries.CREDIT_NOTES);
    }

    String title() {
        return series().title(isCredit());
    }

    String number() {
        return String.format(Locale.ROOT, "%s-%06d", prefix, serial);
    }

    int supplierId() {
        return particulars.map(Particulars::supplierId).orElse(0);
    }

    boolean isCancellation() {
        return !subject.contains(" ");
    }

    /** How often it has been corrected. */
    int version() {
        String[] words = subject.split(" ");
        return words.length > 2 ? Integer.parseInt(words[2]) : 0;
    }

    String subjectOf(int version) {
        String[] words = subject.split(" ");
        return words[0] + " " + words[1] + (version == 0 ? "" : " " + version);
    }

    /** The paper that this one replaces. */
    Optional<StoredPaper> predecessor(Transaction sql) {
        return version() == 0
                ? Optional.empty()
                : select(sql, "account = ? AND subject = ?", accountId, subjectOf(version() - 1)).stream()
                        .filter(other -> other.series() == series() && other.isCredit() == isCredit())
                        .findFirst();
    }
}
