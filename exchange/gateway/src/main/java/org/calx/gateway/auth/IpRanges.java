package org.calx.gateway.auth;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.model.KeyTerms;

/** IPv4 and IPv6 addresses and CIDR ranges. Only literals are read, so nothing here ever asks DNS. */
public final class IpRanges {
    /** No address at all. */
    public static final IpRanges NONE = new IpRanges(List.of());

    private static final Pattern IPV4 = Pattern.compile("((0|[1-9][0-9]{0,2})\\.){3}(0|[1-9][0-9]{0,2})");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F.]*:[0-9a-fA-F:.]*");

    private final List<Range> ranges;

    /** A connection is checked for each request, and parsing its address would cost more than the request. */
    private volatile String lastContained;

    private record Range(String text, int width, BigInteger address, int prefix) {
        boolean includes(Range other) {
            int hostBits = width - prefix;
            return width == other.width
                    && prefix <= other.prefix
                    && address.shiftRight(hostBits).equals(other.address.shiftRight(hostBits));
        }
    }

    private IpRanges(List<Range> ranges) {
        this.ranges = ranges;
    }

    /** Reads a comma-separated list. @throws IllegalArgumentException naming the entry that is wrong */
    public static IpRanges parse(String text) {
        return of(text.isBlank() ? List.of() : List.of(text.split(",", -1)));
    }

    /** Reads entries such as {@code 192.0.2.7} and {@code 2001:db8::/32}. @throws IllegalArgumentException naming the one that is wrong */
    public static IpRanges of(List<String> entries) {
        return new IpRanges(entries.stream()
                .map(entry -> range(entry.strip())
                        .orElseThrow(() ->
                                new IllegalArgumentException("\"" + entry + "\" is not an IP address or a CIDR range")))
                .toList());
    }

    private static Optional<Range> range(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length > 2 || parts.length == 2 && !parts[1].matches("[0-9]{1,3}")) {
            return Optional.empty();
        }
        return literal(parts[0]).map(InetAddress::getAddress).flatMap(bytes -> {
            int width = bytes.length * Byte.SIZE;
            int prefix = parts.length == 2 ? Integer.parseInt(parts[1]) : width;
            return prefix > width
                    ? Optional.empty()
                    : Optional.of(new Range(text, width, new BigInteger(1, bytes), prefix));
        });
    }

    /** The address that a text spells out in full; empty for anything else, such as a host name. */
    public static Optional<InetAddress> literal(String text) {
        try {
            return IPV4.matcher(text).matches() || IPV6.matcher(text).matches()
                    ? Optional.of(InetAddress.ofLiteral(text))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Whether a client's address is in one of the ranges; false if it is no address. An IPv6 zone is ignored. */
    public boolean contains(String address) {
        if (address.equals(lastContained)) {
            return true;
        }
        int zone = address.indexOf('%');
        boolean isContained = !isEmpty()
                && range(zone < 0 ? address : address.substring(0, zone))
                        .filter(this::includes)
                        .isPresent();
        if (isContained) {
            lastContained = address;
        }
        return isContained;
    }

    /** Whether each of the other's ranges lies within one of these. */
    public boolean containsAll(IpRanges other) {
        return other.ranges.stream().allMatch(this::includes);
    }

    private boolean includes(Range other) {
        return ranges.stream().anyMatch(range -> range.includes(other));
    }

    /** As a key's {@link KeyTerms#allowedIps()}. @throws IllegalArgumentException if it is too long for that */
    public String toAllowList() {
        if (toString().length() > KeyTerms.MAX_ALLOWED_IPS_LENGTH) {
            throw new IllegalArgumentException(
                    "has more than " + KeyTerms.MAX_ALLOWED_IPS_LENGTH + " characters; use CIDR ranges");
        }
        return toString();
    }

    /** The form that {@link #parse} reads. */
    @Override
    public String toString() {
        return ranges.stream().map(Range::text).collect(Collectors.joining(","));
    }
}
