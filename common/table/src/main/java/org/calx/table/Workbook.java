package org.calx.table;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.calx.table.internal.ColumnMap;

/** The named sheet, or else the one visible sheet with data, of an xlsx workbook (ECMA-376), as comma-separated text whose line numbers are the sheet's rows. */
final class Workbook {
    /** Max unpacked bytes, which are held in memory. */
    private static final int MAX_BYTES = 128 << 20;

    private static final String MAIN = "xl/workbook.xml";
    private static final Pattern ESCAPE = Pattern.compile("_x(\\p{XDigit}{4})_");

    private final String name;
    private final Map<String, byte[]> parts = new TreeMap<>(Comparator.nullsFirst(String.CASE_INSENSITIVE_ORDER));
    private final List<String> strings = new ArrayList<>();
    private final List<SheetText.Style> styles = new ArrayList<>();
    private final Map<String, String> partByType = new HashMap<>();
    private String main;
    private boolean countsFrom1904;

    /** Takes each opening tag. */
    interface Tags {
        void accept(String tag, XMLStreamReader xml) throws XMLStreamException;
    }

    private Workbook(String name) {
        this.name = name;
    }

    /** @return null if the archive is no such workbook @throws TableFault if it is damaged, too large or has several sheets with data */
    static String text(String name, InputStream bytes) throws IOException {
        Workbook workbook = new Workbook(name);
        try {
            workbook.unpack(bytes);
            workbook.relationships("");
            workbook.main = workbook.partByType.getOrDefault("officeDocument", MAIN);
            return workbook.isSpreadsheet() ? workbook.onlySheet() : null;
        } catch (ZipException | EOFException _) {
            return null;
        } catch (XMLStreamException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | ArithmeticException
                | DateTimeException e) {
            throw new TableFault(
                    name,
                    0,
                    "is a damaged workbook (" + String.valueOf(e.getMessage()).replace('\n', ' ') + "); save it again");
        }
    }

    private void unpack(InputStream bytes) throws IOException {
        ZipInputStream zip = new ZipInputStream(bytes);
        int left = MAX_BYTES;
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            byte[] part = zip.readNBytes(left + 1);
            left -= part.length;
            if (left < 0) {
                throw new TableFault(
                        name, 0, "unpacks to more than " + (MAX_BYTES >> 20) + " MiB; give the sheet as a CSV file");
            }
            parts.put(entry.getName().replace("\\", "/").replaceFirst("^/", ""), part);
        }
    }

    private String onlySheet() throws XMLStreamException {
        Map<String, String> partBySheet = chosen(visibleSheets());
        readStrings();
        readStyles();
        Map<String, String> texts = new LinkedHashMap<>();
        for (Map.Entry<String, String> sheet : partBySheet.entrySet()) {
            SheetText text = new SheetText(name, strings, styles, countsFrom1904);
            read(sheet.getValue(), text::accept);
            if (!text.isEmpty()) {
                texts.put(sheet.getKey(), text.csv());
            }
        }
        if (texts.size() > 1) {
            throw new TableFault(
                    name,
                    0,
                    "has several sheets with data (" + String.join(", ", texts.keySet()) + "); name one with "
                            + ColumnMap.SHEET_OPTION + ", or hide the others");
        }
        return texts.values().stream().findFirst().orElse("");
    }

    private Map<String, String> chosen(Map<String, String> partBySheet) {
        ColumnMap choice = ColumnMap.current();
        if (choice.sheet().isEmpty()) {
            return partBySheet;
        }
        String sheet = partBySheet.keySet().stream()
                .filter(one -> one.strip().equalsIgnoreCase(choice.sheet().strip()))
                .findFirst()
                .orElseThrow(() -> new TableFault(
                        name,
                        0,
                        "has no visible sheet '" + choice.sheet() + "'; its sheets are "
                                + String.join(", ", partBySheet.keySet())));
        choice.markSheetUsed();
        return Collections.singletonMap(sheet, partBySheet.get(sheet));
    }

    private Map<String, String> visibleSheets() throws XMLStreamException {
        Map<String, String> partById = relationships(main);
        Map<String, String> sheets = new LinkedHashMap<>();
        read(main, (tag, xml) -> {
            if ("workbookPr".equals(tag)) {
                countsFrom1904 |= attribute(xml, "date1904").matches("1|true");
            } else if ("sheet".equals(tag) && attribute(xml, "state").matches("|visible")) {
                sheets.put(attribute(xml, "name"), partById.get(attribute(xml, "id")));
            }
        });
        return sheets;
    }

    private void readStrings() throws XMLStreamException {
        read(partByType.getOrDefault("sharedStrings", "xl/sharedStrings.xml"), (tag, xml) -> {
            if ("si".equals(tag)) {
                strings.add(richText(xml));
            }
        });
    }

    /** The runs of the element at which the reader stands, without their phonetic readings. */
    static String richText(XMLStreamReader xml) throws XMLStreamException {
        String element = xml.getLocalName();
        StringBuilder text = new StringBuilder();
        boolean isPhonetic = false;
        while (xml.next() != XMLStreamConstants.END_ELEMENT
                || !xml.getLocalName().equals(element)) {
            if (xml.hasName() && "rPh".equals(xml.getLocalName())) {
                isPhonetic = xml.isStartElement();
            } else if (xml.isStartElement() && "t".equals(xml.getLocalName()) && !isPhonetic) {
                text.append(unescaped(xml.getElementText()));
            }
        }
        return text.toString();
    }

    /** Decodes {@code _xHHHH_}, by which a workbook stores characters that XML would lose. */
    static String unescaped(String text) {
        return ESCAPE.matcher(text)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
    }

    private void readStyles() throws XMLStreamException {
        Map<String, String> formats = new HashMap<>();
        read(partByType.getOrDefault("styles", "xl/styles.xml"), (tag, xml) -> {
            if ("numFmt".equals(tag)) {
                formats.putIfAbsent(attribute(xml, "numFmtId"), attribute(xml, "formatCode"));
            } else if ("cellXfs".equals(tag)) {
                // The named styles before it have the same tag, and cells do not refer to them.
                styles.clear();
            } else if ("xf".equals(tag)) {
                String id = attribute(xml, "numFmtId");
                styles.add(SheetText.Style.of(id, formats.get(id)));
            }
        });
    }

    /** Empty if the tag does not have it. */
    static String attribute(XMLStreamReader xml, String attribute) {
        String value = xml.getAttributeValue(null, attribute);
        return value == null ? "" : value;
    }

    private void read(String part, Tags tags) throws XMLStreamException {
        if (!parts.containsKey(part)) {
            return;
        }
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        XMLStreamReader xml = factory.createXMLStreamReader(new ByteArrayInputStream(parts.get(part)));
        while (xml.hasNext()) {
            if (xml.next() == XMLStreamConstants.START_ELEMENT) {
                tags.accept(xml.getLocalName(), xml);
            }
        }
    }

    private boolean isSpreadsheet() throws XMLStreamException {
        List<String> tags = new ArrayList<>();
        if (main.endsWith(".xml")) {
            read(main, (tag, _) -> {
                if (tags.isEmpty()) {
                    tags.add(tag);
                }
            });
        }
        return tags.contains("workbook");
    }

    /** The parts that a part refers to, by id. Their names are the writer's choice. The package itself has the empty name. */
    private Map<String, String> relationships(String part) throws XMLStreamException {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        Map<String, String> partById = new HashMap<>();
        read(folder + "_rels/" + part.substring(folder.length()) + ".rels", (tag, xml) -> {
            if ("Relationship".equals(tag)) {
                String target = attribute(xml, "Target").replaceFirst("^\\./", "");
                String path = target.startsWith("/")
                        ? target.substring(1)
                        : (folder + target).replaceFirst("^[^/]+/\\.\\./", "");
                String type = attribute(xml, "Type");
                partById.put(attribute(xml, "Id"), path);
                partByType.put(type.substring(type.lastIndexOf('/') + 1), path);
            }
        });
        return partById;
    }
}
