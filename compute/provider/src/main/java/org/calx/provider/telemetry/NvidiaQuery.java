package org.calx.provider.telemetry;

import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads {@code nvidia-smi -q} as text or XML. Of a log with several samples, the last counts. */
final class NvidiaQuery {
    static final Pattern GPU_HEADING =
            Pattern.compile("(?m)^GPU (\\p{XDigit}{4,8}:\\p{XDigit}{2}:\\p{XDigit}{2}\\.\\d) *$");
    private static final Pattern ENTRY = Pattern.compile("([^:]*):(.*)");
    private static final int MAX_DEPTH = 16;

    private record Section(int indent, String path) {}

    private NvidiaQuery() {}

    static Report text(String text) {
        Fields top = new Fields();
        Map<String, Fields> gpus = new LinkedHashMap<>();
        Fields gpu = null;
        Deque<Section> open = new ArrayDeque<>();
        for (String line : text.lines().filter(each -> !each.isBlank()).toList()) {
            Matcher heading = GPU_HEADING.matcher(line);
            if (heading.matches()) {
                gpu = new Fields().put("busid", heading.group(1));
                gpus.put(heading.group(1), gpu);
                open.clear();
                continue;
            }
            int indent = line.length() - line.stripLeading().length();
            while (!open.isEmpty() && (open.peek().indent() >= indent || open.size() > MAX_DEPTH)) {
                open.pop();
            }
            Matcher entry = ENTRY.matcher(line);
            String key = Fields.key(entry.matches() ? entry.group(1) : line);
            String path = open.isEmpty() ? key : open.peek().path() + "/" + key;
            open.push(new Section(indent, path));
            if (entry.matches()) {
                (gpu == null || indent == 0 ? top : gpu).putPath(path, entry.group(2));
            }
            if (gpu != null && path.matches("migdevices?/index")) {
                gpu.add("migslices", 1);
            }
        }
        return report("nvidia-smi-query", top, List.copyOf(gpus.values()));
    }

    static Report xml(String text) {
        // Starting at the root leaves out the DOCTYPE, whose DTD is not supplied and must not be fetched.
        String document = text.substring(text.lastIndexOf("<nvidia_smi_log"));
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        try {
            return elements(factory.createXMLStreamReader(new StringReader(document)));
        } catch (XMLStreamException e) {
            throw new UnreadableOutput("its XML is damaged or cut off: " + e.getMessage());
        }
    }

    private static Report elements(XMLStreamReader xml) throws XMLStreamException {
        Fields top = new Fields();
        List<Fields> gpus = new ArrayList<>();
        List<String> path = new ArrayList<>();
        xml.nextTag();
        for (int event = xml.next(); event != XMLStreamConstants.END_ELEMENT || !path.isEmpty(); event = xml.next()) {
            if (event == XMLStreamConstants.START_ELEMENT) {
                path.add(Fields.key(xml.getLocalName()));
                if (path.size() > MAX_DEPTH) {
                    throw new UnreadableOutput("its XML is nested more than " + MAX_DEPTH + " deep");
                } else if (path.equals(List.of("gpu"))) {
                    String busId = xml.getAttributeValue(null, "id");
                    gpus.add(new Fields().put("busid", busId == null ? "" : busId));
                } else if (path.equals(List.of("gpu", "migdevices", "migdevice"))) {
                    gpus.getLast().add("migslices", 1);
                }
            } else if (event == XMLStreamConstants.END_ELEMENT) {
                path.removeLast();
            } else if (event == XMLStreamConstants.CHARACTERS && !xml.isWhiteSpace() && !path.isEmpty()) {
                boolean inGpu = path.getFirst().equals("gpu");
                String name = String.join("/", path.subList(inGpu ? 1 : 0, path.size()));
                (inGpu ? gpus.getLast() : top).putPath(name, xml.getText());
            }
        }
        return report("nvidia-smi-xml", top, gpus);
    }

    /** From driver 610 on, the text has a notice after the old field's value, and names the new field. */
    private static String driverVersion(Fields top) {
        String version = Optional.ofNullable(top.text("kmdversion")).orElseGet(() -> top.text("driverversion"));
        return version == null ? null : version.replaceFirst("\\s*\\[Deprecated.*", "");
    }

    private static Report report(String format, Fields top, List<Fields> gpus) {
        Report report = new Report(format);
        report.driverVersion = driverVersion(top);
        for (Fields gpu : gpus) {
            report.add("nvidia", gpu.put("index", report.gpus.size()));
        }
        report.expect(top.text("attachedgpus"));
        return report;
    }
}
