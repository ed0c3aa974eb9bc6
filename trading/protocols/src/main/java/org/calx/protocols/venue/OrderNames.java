package org.calx.protocols.venue;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.app.config.ConfigFile;

/** The client order ids that venues see: a prefix, a dash and the child's id in base 36. A suffix after a dot names a request about it. */
record OrderNames(String prefix) {
    static final String KEY = "order-prefix";
    /** An order that a venue has not seen this long after it was sent, and after its connection ended, will not arrive any more. */
    static final long IN_FLIGHT_NS = TimeUnit.SECONDS.toNanos(15);

    private static final Pattern NAME = Pattern.compile("(\\w+)-([0-9a-z]{1,12})(\\..*)?");

    static OrderNames read(ConfigFile config, String section) {
        String prefix = config.text(section + "." + KEY, "b");
        if (!prefix.matches("[A-Za-z0-9]{1,3}")) {
            throw config.wrong(section + "." + KEY, "must be 1 to 3 letters or digits");
        }
        return new OrderNames(prefix);
    }

    String of(long childId) {
        return prefix + "-" + Long.toString(childId, Character.MAX_RADIX);
    }

    /** The child's id, or 0 for an order that is not this broker's. */
    long idOf(String name) {
        Matcher parts = NAME.matcher(Objects.toString(name, ""));
        return parts.matches() && parts.group(1).equals(prefix)
                ? Long.parseLong(parts.group(2), Character.MAX_RADIX)
                : 0;
    }
}
