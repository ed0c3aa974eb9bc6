package org.calx.convert;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts text between formats. It is thread-safe. */
public final class Converter {
    private static final List<Layout> LAYOUTS = Stream.of(
                    IsoLayouts.ALL,
                    MtLayouts.ALL,
                    FixLayouts.ALL,
                    Stream.of(Kind.values()).map(JsonSyntax::layout).toList())
            .flatMap(List::stream)
            .toList();
    private static final Map<String, Syntax> FAMILIES = Map.of(
            "iso20022",
            IsoSyntax.INSTANCE,
            "mt",
            MtSyntax.INSTANCE,
            "fix",
            FixSyntax.INSTANCE,
            "json",
            JsonSyntax.INSTANCE);

    /** By MultiLegReportingType. A log with both kinds has each trade twice. */
    private static final Leaf LEG_FILL = new Leaf("442", "2");

    private static final Leaf SPREAD_FILL = new Leaf("442", "3");

    private Converter() {}

    /**
     * One converted message.
     *
     * @param from its type in the input, such as {@code mt300}
     * @param to its type now; null if it is of a type that is not converted
     * @param text null in the same case
     * @param losses a sentence for each value that was dropped, cut or rounded
     */
    public record Converted(String from, String to, String text, List<String> losses) {}

    /** The names of families and single message types that can be written. */
    public static List<String> formats() {
        Stream<String> types =
                Stream.concat(IsoLayouts.ALL.stream(), MtLayouts.ALL.stream()).map(layout -> layout.type);
        return Stream.concat(FAMILIES.keySet().stream().sorted(), types.distinct())
                .toList();
    }

    /**
     * Converts each message of a file, whose format is detected.
     *
     * @param format one of {@link #formats}
     * @param overrides values that are added to each message, or replace its own
     * @param now the creation time of the new messages
     * @throws ConversionException if a message is invalid or cannot be written, or none can be converted
     */
    public static List<Converted> convert(String text, String format, Map<Field, String> overrides, Instant now) {
        List<Leaf.Message> messages = detect(text).parse(text.strip());
        Set<String> messageIds = new HashSet<>();
        Set<Map<Field, String>> seen = new HashSet<>();
        List<Converted> all = new ArrayList<>();
        boolean hasLegs = messages.stream().anyMatch(message -> message.leaves().contains(LEG_FILL));
        for (Leaf.Message message : messages) {
            try {
                Converted converted = convert(message, format, overrides, now, messageIds, seen);
                all.add(
                        hasLegs && converted.text() != null && message.leaves().contains(SPREAD_FILL)
                                ? new Converted(
                                        message.type(),
                                        null,
                                        null,
                                        List.of("a spread's fill is converted only as its legs"))
                                : converted);
            } catch (ConversionException e) {
                throw messages.size() == 1
                        ? e
                        : new ConversionException("message " + (all.size() + 1) + ": " + e.getMessage(), e);
            }
        }
        Type.require(!all.isEmpty(), "there is no business message");
        Type.require(
                all.stream().anyMatch(each -> each.text() != null),
                all.getFirst().losses().stream().findFirst().orElse(""));
        return all;
    }

    private static Converted convert(
            Leaf.Message message,
            String format,
            Map<Field, String> overrides,
            Instant now,
            Set<String> messageIds,
            Set<Map<Field, String>> seen) {
        Layout layout =
                LAYOUTS.stream().filter(each -> each.reads(message)).findFirst().orElse(null);
        boolean isMt = message.syntax() == MtSyntax.INSTANCE;
        if (layout == null && isMt && "json".equals(format)) {
            Type.require(overrides.isEmpty(), "--set does not apply to an " + message.type());
            return list(message);
        }
        Findings findings = new Findings();
        Corrections.check(message, findings);
        Type.require(
                !Corrections.isCorrection(message.type()),
                "a message of type " + Findings.quote(message.type())
                        + " is a cancellation, correction or return, which is not converted");
        boolean isStatus = "fix-8".equals(message.type()) && message.leaves().contains(new Leaf("20", "3"));
        if (layout == null || isStatus) {
            findings.throwErrors("invalid " + message.type());
            String known = LAYOUTS.stream()
                    .filter(each -> each.syntax == message.syntax())
                    .map(each -> each.type)
                    .distinct()
                    .collect(Collectors.joining(", "));
            String loss = "fix-8".equals(message.type())
                    ? "an execution report that is not a fill is not converted"
                    : "a message of type " + Findings.quote(message.type()) + " is not converted; the types are "
                            + known + (isMt ? ", and --to json lists the fields of any other" : "");
            return new Converted(message.type(), null, null, List.of(loss));
        }
        Advice advice = layout.read(message, findings);
        findings.throwErrors("invalid " + message.type());
        if (!seen.add(Map.copyOf(advice.values())) && Corrections.mayRepeat(message)) {
            return new Converted(
                    message.type(), null, null, List.of("it repeats an earlier message, and is not converted again"));
        }
        overrides.forEach(advice::set);
        Payments.checkDestination(message, advice, findings);
        if (!"json".equals(format)) {
            Payments.separate(advice, messageIds, findings);
        }
        return write(message.type(), advice, format, now, findings);
    }

    private static Converted list(Leaf.Message message) {
        Map<Boolean, List<Leaf>> byStray = message.leaves().stream()
                .collect(Collectors.partitioningBy(leaf -> MtSyntax.STRAY.equals(leaf.path())));
        List<String> losses = byStray.get(true).stream()
                .map(leaf -> message.syntax().describe(leaf.path()) + " " + Findings.quote(leaf.value())
                        + " is not converted")
                .toList();
        return new Converted(
                message.type(), "json-" + message.type(), JsonSyntax.list(message.type(), byStray.get(false)), losses);
    }

    /** Writes one message. @throws ConversionException if the format cannot express it */
    public static Converted write(Advice advice, String format, Instant now) {
        return write(advice.kind().key(), advice, format, now, new Findings());
    }

    private static Converted write(String from, Advice advice, String format, Instant now, Findings findings) {
        Type.require(formats().contains(format), "the format must be one of " + String.join(", ", formats()));
        Layout layout = LAYOUTS.stream()
                .filter(each ->
                        each.kind == advice.kind() && (each.type.equals(format) || each.syntax == FAMILIES.get(format)))
                .findFirst()
                .orElseThrow(() -> new ConversionException(format + " cannot carry a " + advice.kind()));
        if (layout.syntax == IsoSyntax.INSTANCE || layout.syntax == MtSyntax.INSTANCE) {
            Numbers.checkMinorUnits(advice, findings);
            Payments.checkCustomers(advice, findings);
        }
        String text = layout.write(advice, now, findings);
        return new Converted(from, layout.type, text, List.copyOf(findings.losses));
    }

    private static Syntax detect(String file) {
        String text = file.replaceFirst("^[\\s$\\x01]++", "");
        Type.require(!text.isEmpty(), "the file is empty");
        if (text.startsWith("<")) {
            return IsoSyntax.INSTANCE;
        }
        if (text.matches("(?s)\\{[1-4]:.*")) {
            return MtSyntax.INSTANCE;
        }
        // A FIX log may put a time in brackets before each message.
        if (text.matches("(?s)(\\{|\\[\\s*+[{\\]]).*")) {
            return JsonSyntax.INSTANCE;
        }
        Type.require(
                FixSyntax.recognizes(text), "the file is not FIX, ISO 20022 XML, SWIFT MT with its headers, or JSON");
        return FixSyntax.INSTANCE;
    }
}
