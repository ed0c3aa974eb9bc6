package org.calx.convert;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** FIX messages as logs hold them: delimited by SOH or {@code |}, with any text between them. */
final class FixSyntax implements Syntax {
    static final FixSyntax INSTANCE = new FixSyntax();

    private static final char SOH = '\u0001';
    private static final Pattern START = Pattern.compile("(?<!\\d)8=FIXT?\\.\\d\\.\\d([\\x01|])");
    private static final Pattern TRAILER = Pattern.compile("[\\x01|]10=(\\d{3})(?!\\d)");
    private static final Set<String> ENVELOPE = Set.of("8", "9", "34", "35", "52", "1128");
    private static final Set<String> SIDE = Set.of("54", "37", "11", "1", "15", "12", "13", "479", "118", "58");
    private static final Set<String> SESSION_TYPES = Set.of("0", "1", "2", "3", "4", "5", "A");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);
    private static final int MAX_CHARS = 1 << 16;

    private FixSyntax() {}

    static boolean recognizes(String text) {
        return START.matcher(text).find();
    }

    @Override
    public List<Leaf.Message> parse(String text) {
        List<Leaf.Message> messages = new ArrayList<>();
        Matcher start = START.matcher(text);
        Matcher trailer = TRAILER.matcher(text);
        int count = 1;
        int from = 0;
        for (; start.find(from); count++, from = trailer.end()) {
            String place = "FIX message " + count;
            checkGap(text.substring(from, start.start()), place);
            Type.require(trailer.find(start.start()), place + " has no CheckSum (10)");
            Type.require(
                    trailer.start() - start.start() <= MAX_CHARS,
                    place + " is longer than " + MAX_CHARS + " characters");
            String body = text.substring(start.start(), trailer.start() + 1)
                    .replace(start.group(1).charAt(0), SOH);
            String[] head = body.split("\\x01", 3);
            String length = Integer.toString(head[head.length - 1].getBytes(UTF_8).length);
            Type.require(
                    head[1].matches("9=0*" + length),
                    place + " has a wrong BodyLength (9); its body has " + length + " bytes");
            Type.require(
                    checkSum(body).equals(trailer.group(1)),
                    place + " has a wrong CheckSum (10); its bytes give " + checkSum(body));
            read(place, body, messages);
        }
        checkGap(text.substring(from), "FIX message " + count);
        return messages;
    }

    /** A log has other text between its messages, but a CheckSum there ends one that has lost its start. */
    private static void checkGap(String text, String place) {
        Type.require(!TRAILER.matcher(text).find(), place + " has no BeginString (8)");
    }

    private void read(String place, String body, List<Leaf.Message> messages) {
        String type = "";
        int sides = 0;
        List<Leaf> common = new ArrayList<>();
        List<List<Leaf>> allocations = new ArrayList<>();
        for (String field : body.split("\\x01")) {
            String[] parts = field.split("=", 2);
            Type.require(
                    parts.length == 2 && parts[0].matches("\\d{1,9}"),
                    place + ": " + Findings.quote(field) + " is not a field");
            if ("35".equals(parts[0])) {
                Type.require(
                        type.isEmpty() && parts[1].matches("\\w{1,4}"),
                        place + " has a repeated or invalid MsgType (35)");
                type = parts[1];
            } else if ("J".equals(type) && "79".equals(parts[0])) {
                allocations.add(new ArrayList<>());
            }
            sides += "AE".equals(type) && "54".equals(parts[0]) ? 1 : 0;
            if (sides > 1 && SIDE.contains(parts[0])) {
                // Or the first side would take the second's account or commission where it has none.
                common.add(new Leaf(parts[0] + " of the other side", parts[1]));
            } else if (!ENVELOPE.contains(parts[0])) {
                (allocations.isEmpty() ? common : allocations.getLast()).add(new Leaf(parts[0], parts[1]));
            }
        }
        if (!allocations.isEmpty()) {
            ControlTotals.checkAllocations(place, common, allocations);
        }
        for (List<Leaf> leaves :
                SESSION_TYPES.contains(type) ? List.<List<Leaf>>of() : Leaf.split(common, allocations)) {
            messages.add(new Leaf.Message(this, "fix-" + type, join(join(leaves, "12", "13"), "48", "22")));
        }
    }

    /** Joins a value to the tag that gives its meaning, as CommType (13) says whether Commission (12) is an amount or a rate. */
    private static List<Leaf> join(List<Leaf> leaves, String tag, String qualifier) {
        Optional<Leaf> type =
                leaves.stream().filter(leaf -> qualifier.equals(leaf.path())).findFirst();
        return type.isEmpty()
                ? leaves
                : leaves.stream()
                        .filter(leaf -> !leaf.equals(type.get()))
                        .map(leaf -> tag.equals(leaf.path())
                                ? new Leaf(tag + "@" + qualifier, type.get().value() + " " + leaf.value())
                                : leaf)
                        .toList();
    }

    private static String checkSum(String text) {
        int sum = 0;
        for (byte each : text.getBytes(UTF_8)) {
            sum += each;
        }
        return "%03d".formatted(sum & 0xff);
    }

    @Override
    public String print(Layout layout, List<Leaf> leaves, Instant now) {
        StringBuilder body = new StringBuilder(
                "35=" + layout.type.substring(4) + SOH + "34=1" + SOH + "52=" + TIME.format(now) + SOH);
        for (Leaf leaf : leaves) {
            String[] tags = leaf.path().split("@");
            String[] values = leaf.value().split(" ", tags.length);
            for (int i = 0; i < tags.length; i++) {
                body.append(tags[i])
                        .append('=')
                        .append(values[tags.length - 1 - i])
                        .append(SOH);
            }
        }
        String message = "8=FIX.4.4" + SOH + "9=" + body.length() + SOH + body;
        return message + "10=" + checkSum(message) + SOH + "\n";
    }

    @Override
    public String pattern(Slot slot) {
        return slot.field().type == Type.CURRENCY ? "[A-Z]{3}" : "(?s:.+)";
    }

    @Override
    public String decode(Slot slot, String text) {
        Type type = slot.field().type;
        return switch (type) {
            case DATE -> text.replaceFirst("^(\\d{4})(\\d\\d)", "$1-$2-");
            case TIME -> text.replaceFirst("^(\\d{4})(\\d\\d)(\\d\\d)-", "$1-$2-$3T") + "Z";
            case SIDE, ORDER_TYPE, TIME_IN_FORCE ->
                type.words.stream()
                        .filter(word -> encode(slot, word).equals(text))
                        .findFirst()
                        .orElse(text);
            default -> text;
        };
    }

    @Override
    public String encode(Slot slot, String value) {
        Type type = slot.field().type;
        return switch (type) {
            case DATE -> value.replace("-", "");
            case TIME -> TIME.format(Instant.parse(value));
            case SIDE, ORDER_TYPE -> Integer.toString(type.words.indexOf(value) + 1);
            case TIME_IN_FORCE -> Integer.toString(type.words.indexOf(value));
            // Text is ASCII, and logs use the bar for the delimiter.
            default -> value.replaceAll("[^ -{}~]", "?");
        };
    }

    @Override
    public String describe(String path) {
        return "tag " + path.replaceFirst("@.*", "");
    }
}
