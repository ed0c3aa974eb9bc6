package org.calx.convert;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/** The values that a field may have. Each has one canonical text, so equal values are equal strings. */
enum Type {
    /** May be shortened or transliterated, which is reported. */
    TEXT,
    /** Text that is one line of a name or an address. */
    LINE,
    /** Names an account, party or instrument, so it is never altered. */
    ID,
    UUID,
    CURRENCY,
    COUNTRY,
    DATE,
    TIME,
    LOCAL_TIME,
    PRICE,
    UNSIGNED,
    POSITIVE,
    /** Who bears a payment's charges. */
    CHARGES("debtor", "creditor", "shared", "service_level"),
    SIDE("buy", "sell"),
    ORDER_TYPE("market", "limit"),
    TIME_IN_FORCE("day", "gtc", "opening", "ioc", "fok");

    private static final int MAX_CHARS = 1_000;
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\uFFFE\\uFFFF]");
    private static final Pattern UUID_4 =
            Pattern.compile("[a-f0-9]{8}-[a-f0-9]{4}-4[a-f0-9]{3}-[89ab][a-f0-9]{3}-[a-f0-9]{12}");

    /** The values of an enumeration, in the order of their FIX codes. */
    final List<String> words;

    Type(String... words) {
        this.words = List.of(words);
    }

    boolean isNumber() {
        return this == PRICE || this == UNSIGNED || this == POSITIVE;
    }

    /** @throws ConversionException with a phrase that follows the value, such as "is not a date" */
    String canonical(String text) {
        require(!text.isBlank(), "is empty");
        require(text.length() <= MAX_CHARS, "is longer than " + MAX_CHARS + " characters");
        require(!CONTROL.matcher(text).find(), "has a line break, a delimiter or another control character");
        try {
            return switch (this) {
                case TEXT, LINE, ID -> text.strip();
                case UUID -> checked(text, UUID_4.matcher(text).matches(), "is not a version 4 UUID in lower case");
                case CURRENCY -> checked(text, text.matches("[A-Z]{3}"), "is not a currency code");
                case COUNTRY -> checked(text, text.matches("[A-Z]{2}"), "is not a country code");
                case DATE -> year(LocalDate.parse(text).toString());
                case TIME ->
                    year(OffsetDateTime.parse(isoTime(text)).toInstant().toString());
                case LOCAL_TIME ->
                    year(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(LocalDateTime.parse(isoTime(text))));
                case PRICE, UNSIGNED, POSITIVE -> number(text);
                case CHARGES, SIDE, ORDER_TYPE, TIME_IN_FORCE ->
                    checked(text, words.contains(text), "is not one of " + words);
            };
        } catch (DateTimeException e) {
            throw new ConversionException(
                    this == DATE
                            ? "is not a date such as 2026-12-31"
                            : "is not a time " + (this == TIME ? "with" : "without") + " an offset from UTC",
                    e);
        }
    }

    /** Databases put a space before the time, and some leave the colon out of the offset. */
    private static String isoTime(String text) {
        return text.replaceFirst("^(.{10}) ", "$1T").replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
    }

    private String number(String text) {
        require(NUMBER.matcher(text).matches(), "is not a decimal number");
        BigDecimal number = new BigDecimal(text);
        require(this != POSITIVE || number.signum() > 0, "is not above zero");
        require(this != UNSIGNED || number.signum() >= 0, "is negative");
        return number.stripTrailingZeros().toPlainString();
    }

    private static String year(String text) {
        return checked(text, text.matches("[12]\\d{3}-.*"), "is outside the years 1000 to 2999");
    }

    private static String checked(String text, boolean condition, String otherwise) {
        require(condition, otherwise);
        return text;
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ConversionException(otherwise);
        }
    }
}
