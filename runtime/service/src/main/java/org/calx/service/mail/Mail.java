package org.calx.service.mail;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.IDN;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A plain-text message to one recipient. Subject and text may be in any script. */
public record Mail(String to, String subject, String text) {
    private static final int MAX_ADDRESS_LENGTH = 254;

    /** Base64 has no hyphen, so no part contains it. */
    private static final String BOUNDARY = "calx-part";
    /** Leaves out quoted names and the signs of source routes, which could name a second host. */
    private static final Pattern ADDRESS =
            Pattern.compile("[\\w+'=-]+(\\.[\\w+'=-]+)*@([A-Za-z0-9][A-Za-z0-9-]*\\.)+[A-Za-z][A-Za-z0-9-]+");
    /** Java's IDNA 2003 maps these letters to a domain that may have another owner, such as {@code strasse} for one with a sharp s. */
    private static final Pattern AMBIGUOUS = Pattern.compile("[\\xDF\\x{3C2}\\x{200C}\\x{200D}]");
    /** As many characters as always fit one encoded word of RFC 2047. */
    private static final Pattern WORD = Pattern.compile("(?s).{1,9}");

    /** @throws IllegalArgumentException unless the recipient {@linkplain #isAddress is an address} */
    public Mail {
        if (!isAddress(to)) {
            throw new IllegalArgumentException("the recipient is not an e-mail address");
        }
        to = inAscii(to);
    }

    /** Whether it is one bare address, such as {@code ada@example.com}. Only its domain may have letters outside ASCII. */
    public static boolean isAddress(String address) {
        String ascii = inAscii(address);
        return ascii.length() <= MAX_ADDRESS_LENGTH && ADDRESS.matcher(ascii).matches();
    }

    /** An address with an international domain in its {@code xn--} form. Any other text stays as it is. */
    public static String inAscii(String address) {
        int start = address.indexOf('@') + 1;
        String domain = address.substring(start);
        if (start == 0
                || address.length() > MAX_ADDRESS_LENGTH
                || AMBIGUOUS.matcher(domain).find()) {
            return address;
        }
        try {
            return address.substring(0, start) + IDN.toASCII(domain, IDN.USE_STD3_ASCII_RULES);
        } catch (IllegalArgumentException _) {
            return address;
        }
    }

    /** The message as RFC 5322 writes it. */
    String render(String from, Instant time, String id, Map<String, String> files) {
        return String.join(
                "\r\n",
                "Date: "
                        + DateTimeFormatter.RFC_1123_DATE_TIME
                                .format(time.atOffset(ZoneOffset.UTC))
                                .replace("GMT", "+0000"),
                "From: " + from,
                "To: " + to,
                "Message-ID: <" + id + from.substring(from.indexOf('@')) + ">",
                "Subject: " + encodedSubject(),
                "Auto-Submitted: auto-generated",
                "MIME-Version: 1.0",
                content(files));
    }

    private String content(Map<String, String> files) {
        String body = part("text/plain", text.replaceAll("\\R", "\r\n"));
        if (files.isEmpty()) {
            return body;
        }
        String delimiter = "\r\n--" + BOUNDARY;
        StringBuilder content = new StringBuilder(
                "Content-Type: multipart/mixed; boundary=\"" + BOUNDARY + "\"\r\n" + delimiter + "\r\n" + body);
        new TreeMap<>(files).forEach((name, file) -> content.append(delimiter)
                .append("\r\nContent-Disposition: attachment; filename=\"")
                .append(name.replaceAll("[^\\w.-]", "_"))
                .append("\"\r\n")
                .append(part(name.endsWith(".xml") ? "application/xml" : "text/html", file)));
        return content + delimiter + "--";
    }

    private static String part(String type, String text) {
        return String.join(
                "\r\n",
                "Content-Type: " + type + "; charset=UTF-8",
                "Content-Transfer-Encoding: base64",
                "",
                Base64.getMimeEncoder().encodeToString(text.getBytes(UTF_8)));
    }

    private String encodedSubject() {
        if (subject.matches("[ -<>-~]{0,900}")) {
            return subject;
        }
        return WORD.matcher(subject)
                .results()
                .map(MatchResult::group)
                .map(word -> "=?UTF-8?B?" + Base64.getEncoder().encodeToString(word.getBytes(UTF_8)) + "?=")
                .collect(Collectors.joining("\r\n "));
    }
}
