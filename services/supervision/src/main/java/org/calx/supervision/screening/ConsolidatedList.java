package org.calx.supervision.screening;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.supervision.audit.Sha256;
import org.calx.table.Row;
import org.calx.table.TableRows;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the US Consolidated Screening List of trade.gov, which adds the Commerce and State Departments' lists to OFAC's. */
final class ConsolidatedList {
    private static final List<String> COLUMNS = List.of(
            "source",
            "entity_number",
            "type",
            "programs",
            "name",
            "alt_names",
            "citizenships",
            "dates_of_birth",
            "nationalities",
            "ids");
    private static final Set<String> TYPES = Set.of("individual", "entity", "vessel", "aircraft");
    private static final int MAX_PERSON_WORDS = 6;
    private static final int ID_BYTES = 5;

    /** The Entity List's name for a place that many shell companies use. */
    private static final Pattern ONLY_ADDRESS = Pattern.compile("(?i)address\\s*\\d+\\W*");

    private static final Pattern ACRONYM = Pattern.compile("\\(([A-Z][A-Z-]+)[ )]");
    private static final Pattern SUCCESSORS =
            Pattern.compile("(?is)[;,]?\\s*\\band (any|its|all) (successor|sub-?unit|subsidiar).*");
    /** The Entity List names an affiliate after its parent, and some aliases inside the name. */
    private static final Pattern PARTS = Pattern.compile(
            "(?i)\\b(?:affiliated entity|subordinate (?:institution|entity))\\s*[:-]|\\(?\\b[af]\\.k\\.a\\b[.,:]*|\\(?\\baka\\b|;");

    /** The "and" before the last of two aliases, unlike the one in {@code Ministry of Trade, Industry, and Energy}. */
    private static final Pattern NEXT_ALIAS = Pattern.compile(
            "(?i),(?<=^[^,]{1,200},|\\b(?:ltd|limited|inc|llc|corp|corporation|gmbh|jsc)\\.?,)\\s+and\\s");

    private static final Pattern BRACKETS = Pattern.compile("\\(([^()]*)\\)");
    private static final Pattern LAST_BRACKETS = Pattern.compile("\\(([^()]{4,})\\)[\\s.,]*$");

    private ConsolidatedList() {}

    /** Whether a text begins with this list's header, perhaps below a title. */
    static boolean isTable(String text) {
        return text.lines()
                .limit(10)
                .anyMatch(Pattern.compile("(?i)\\bentity[_ ]number\\b|\\balt[_ ]names\\b")
                        .asPredicate());
    }

    /** The CSV or TSV file. */
    static List<ListEntry> ofTable(String file, String text) throws IOException {
        List<ListEntry> entries = new ArrayList<>();
        try (TableRows rows = TableRows.ofText(file, text)) {
            List<String> missing = COLUMNS.stream()
                    .filter(name -> rows.columns().place(name) < 0)
                    .toList();
            if (!missing.isEmpty()) {
                throw rows.headerFault(
                        "the Consolidated Screening List also has the columns " + String.join(", ", missing));
            }
            for (Row next = rows.next(); next != null; next = rows.next()) {
                Row row = next;
                Function<String, String> cell = name -> rows.columns().place(name) < 0
                        ? ""
                        : row.cells()[rows.columns().place(name)].strip();
                if (cell.apply("name").isEmpty()) {
                    throw row.fault("has no name");
                }
                Function<String, Stream<String>> values =
                        name -> Stream.of(cell.apply(name).split(";"));
                // The order of a document's type, number, country and dates has changed over the years.
                Stream<String> numbers = values.apply("ids")
                        .filter(XmlLists::namesIdentifier)
                        .flatMap(id -> Stream.of(id.strip().split(", ")))
                        .filter(part -> !part.matches("\\d{4}-\\d\\d-\\d\\d|[^\\d]*\\p{Ll}[^\\d]*|[A-Z]{2}"));
                entries.add(entry(
                        cell,
                        values,
                        numbers,
                        () -> rows.columns().place("addresses") < 0 ? Stream.empty() : values.apply("addresses")));
            }
        }
        return entries;
    }

    /** The JSON file, or an answer of the search API that holds all its results. */
    static List<ListEntry> ofJson(String file, String text) {
        JsonNode root;
        try {
            root = JsonMapper.shared().readTree(text);
        } catch (JacksonException e) {
            throw new UserError(
                    ExitCode.USAGE,
                    file + " is not well-formed JSON: "
                            + e.getOriginalMessage().replaceFirst("(?s) \\((start marker|for \\w+ starting).*", ""),
                    e);
        }
        JsonNode results = root.isArray() ? root : root.path("results");
        if (root.path("total").asInt(0) > results.size()) {
            throw new UserError(
                    ExitCode.USAGE, file + " has only " + results.size() + " of its " + root.get("total") + " entries");
        }
        return results.valueStream()
                .map(each -> {
                    if (each.path("name").asString("").isBlank()
                            || !each.path("source").isString()) {
                        throw new UserError(
                                ExitCode.USAGE,
                                file + " is no Consolidated Screening List: an entry lacks its name or source");
                    }
                    return entry(
                            name -> each.path(name).asString("").strip(),
                            name -> each.path(name).isString()
                                    ? Stream.of(each.get(name).asString().split(";"))
                                    : each.path(name).valueStream().map(value -> value.asString("")),
                            each.path("ids")
                                    .valueStream()
                                    .filter(id -> XmlLists.namesIdentifier(
                                            id.path("type").asString("")))
                                    .map(id -> id.path("number").asString("")),
                            () -> each.path("addresses").valueStream().map(address -> Stream.of(
                                            "address", "city", "country")
                                    .map(part -> address.path(part).asString(""))
                                    .filter(part -> !part.isBlank())
                                    .collect(Collectors.joining(", "))));
                })
                .toList();
    }

    private static ListEntry entry(
            Function<String, String> field,
            Function<String, Stream<String>> values,
            Stream<String> numbers,
            Supplier<Stream<String>> addresses) {
        String source = field.apply("source");
        String list = ACRONYM.matcher(source)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("CSL");
        String name = field.apply("name");
        if (ONLY_ADDRESS.matcher(name).matches()) {
            return place(list, name, XmlLists.list(addresses.get()));
        }
        String number = field.apply("entity_number");
        String type = field.apply("type").toLowerCase(Locale.ROOT);
        if (values.apply("dates_of_birth").anyMatch(date -> date.strip().matches("\\d{5}"))) {
            throw new UserError(
                    ExitCode.USAGE,
                    "the date of birth of " + name + " is a spreadsheet's day number; use the list as published");
        }
        List<String> names = XmlLists.list(Stream.concat(Stream.of(name), values.apply("alt_names"))
                .flatMap(written -> type.isEmpty() ? spellings(written) : Stream.of(written)));
        return new ListEntry(
                // The list's own ids are missing in older files, and change with an address.
                source.contains("Treasury") && !number.isEmpty()
                        ? "OFAC-" + number
                        : list + "-" + HexFormat.of().formatHex(Sha256.of(name.getBytes(UTF_8)), 0, ID_BYTES),
                TYPES.contains(type) ? "individual".equals(type) : !names.isEmpty() && mayBePerson(names.getFirst()),
                names,
                List.of(),
                XmlLists.years(values.apply("dates_of_birth")),
                XmlLists.list(Stream.concat(values.apply("nationalities"), values.apply("citizenships"))),
                XmlLists.list(numbers),
                XmlLists.list(Stream.concat(
                        Stream.concat(Stream.of(list), values.apply("programs")),
                        Stream.of(field.apply("end_date"))
                                .filter(day -> "DPL".equals(list) && day.matches("\\d{4}-\\d\\d-\\d\\d"))
                                .map(day -> ListEntry.ENDS + day))));
    }

    /** Its number starts again in each country, so the id comes from the addresses. */
    private static ListEntry place(String list, String name, List<String> addresses) {
        if (addresses.isEmpty()) {
            throw new UserError(ExitCode.USAGE, "the entry " + name + " has no addresses; use the list as published");
        }
        String id =
                HexFormat.of().formatHex(Sha256.of(String.join(";", addresses).getBytes(UTF_8)), 0, ID_BYTES);
        return new ListEntry(
                list + "-" + id,
                false,
                addresses,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(list, ListEntry.ADDRESS));
    }

    /** The Commerce and State Departments write free text, such as {@code Acme Research Institute (ARI); and any successor}. */
    private static Stream<String> spellings(String written) {
        return PARTS.splitAsStream(SUCCESSORS.matcher(written).replaceFirst(""))
                .flatMap(NEXT_ALIAS::splitAsStream)
                .map(part -> part.strip().replaceFirst("^and ", ""))
                .flatMap(part -> Stream.concat(
                        Stream.of(part, BRACKETS.matcher(part).replaceAll(" ")),
                        LAST_BRACKETS
                                .matcher(part)
                                .results()
                                .map(found -> found.group(1))
                                .filter(isShortFormOf(part))))
                .filter(part -> part.chars().anyMatch(Character::isLetterOrDigit));
    }

    /** An acronym or a word of the name, unlike a place. */
    private static Predicate<String> isShortFormOf(String name) {
        return inner -> name.indexOf(inner) < name.lastIndexOf(inner)
                || inner.matches("[A-Z][A-Z\\d -]+") && name.chars().anyMatch(Character::isLowerCase);
    }

    /** These departments do not say what a party is. A person's name may lack words, so doubt counts for a person. */
    private static boolean mayBePerson(String written) {
        Name name = Name.of(written.substring(0, Math.min(written.length(), Name.MAX_CHARACTERS)));
        return !name.company() && name.words().size() > 1 && name.words().size() <= MAX_PERSON_WORDS;
    }
}
