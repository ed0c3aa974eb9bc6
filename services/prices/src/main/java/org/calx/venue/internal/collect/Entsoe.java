package org.calx.venue.internal.collect;

import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.calx.app.SafeXml;
import org.calx.index.PowerIndex;

/** Day-ahead prices (document type A44) of the ENTSO-E Transparency Platform. Ten days stay below its limit of 100 documents an answer. */
final class Entsoe {
    private static final String GERMANY = "10Y1001A1001A82H";
    private static final DateTimeFormatter PERIOD =
            DateTimeFormatter.ofPattern("uuuuMMddHHmm").withZone(ZoneOffset.UTC);
    /** In this type of curve a price holds until the next point. */
    private static final String STEPS = "A03";

    private static final String SEQUENCE = "classificationSequence_AttributeInstanceComponent.position";
    private static final String CONTRACT = "contract_MarketAgreement.type";
    private static final String DAY_AHEAD = "A01";
    private static final Set<Long> RESOLUTION_MINUTES = Set.of(15L, 30L, 60L);
    private static final Duration MAX_PERIOD = Duration.ofDays(366);

    private final Batch batch;
    private final Map<String, String> latest = new HashMap<>();
    private final Map<Integer, String> points = new HashMap<>();

    private Entsoe(Batch batch) {
        this.batch = batch;
    }

    /** The zone's EIC code. */
    static String area(CollectorSettings settings) {
        String area = settings.text("area", PowerIndex.ZONE.equals(settings.zone()) ? GERMANY : "");
        if (!area.matches("[0-9A-Z-]{16}")) {
            throw settings.wrong("area", "must be the EIC code of " + settings.zone() + ", such as " + GERMANY);
        }
        return area;
    }

    static void read(Answers answers, CollectorSettings settings, Batch batch) {
        ZonedDateTime today = batch.today().atStartOfDay(settings.timeZone);
        // Germany and Austria have a second auction, which is not the coupled one.
        boolean hasTwoAuctions = Set.of(PowerIndex.ZONE, "AT").contains(settings.zone());
        String url = "%s?documentType=A44&contract_MarketAgreement.type=A01&in_Domain=%s&out_Domain=%2$s%s"
                        .formatted(
                                settings.url,
                                area(settings),
                                hasTwoAuctions ? "&classificationSequence_AttributeInstanceComponent.position=1" : "")
                + "&periodStart=" + PERIOD.format(today.minusDays(Collector.WINDOW_DAYS))
                + "&periodEnd=" + PERIOD.format(today.plusDays(2))
                + "&securityToken=" + CollectorSettings.TOKEN;
        Fetcher.Answer answer = answers.raw(url);
        Entsoe document = new Entsoe(batch);
        String fault = null;
        try {
            document.parse(answer.body());
        } catch (XMLStreamException e) {
            fault = "the answer is cut or not XML: " + e.getMessage().replace('\n', ' ');
        }
        // A rejection is a document with a reason, and may come with status 200.
        String reason = document.latest.get("text");
        if (reason != null || answer.status() != Fetcher.OK) {
            throw new SourceException(
                    "HTTP " + answer.status() + " from " + settings.url + (reason == null ? "" : ": " + reason));
        }
        if (fault != null) {
            throw new SourceException(fault);
        }
    }

    private void parse(byte[] body) throws XMLStreamException {
        XMLStreamReader xml = SafeXml.inputFactory().createXMLStreamReader(new ByteArrayInputStream(body));
        String text = "";
        while (xml.hasNext()) {
            switch (xml.next()) {
                case XMLStreamConstants.DTD -> throw new XMLStreamException("it has a DTD");
                case XMLStreamConstants.CHARACTERS -> text = xml.getText().strip();
                case XMLStreamConstants.START_ELEMENT -> text = "";
                case XMLStreamConstants.END_ELEMENT -> onEnd(xml.getLocalName(), text);
                default -> {}
            }
        }
    }

    private void onEnd(String element, String text) {
        switch (element) {
            case "Point" -> points.put(Integer.parseInt(take("position")), take("price.amount"));
            case "Period" -> {
                if (isCoupledAuction()) {
                    addPeriod();
                }
                points.clear();
            }
            case "TimeSeries" -> latest.keySet().removeAll(Set.of(SEQUENCE, CONTRACT, "curveType"));
            default -> latest.put(element, text);
        }
    }

    /** An answer may hold more than the request's filter asks for: a second auction, or intraday ones. */
    private boolean isCoupledAuction() {
        return "1".equals(latest.getOrDefault(SEQUENCE, "1"))
                && DAY_AHEAD.equals(latest.getOrDefault(CONTRACT, DAY_AHEAD));
    }

    private String take(String element) {
        return Optional.ofNullable(latest.remove(element)).orElseThrow(() -> Answers.changed(element));
    }

    private void addPeriod() {
        String unit = latest.get("currency_Unit.name") + "/" + latest.get("price_Measure_Unit.name");
        if (!"EUR/MWH".equals(unit)) {
            throw new SourceException("the prices are in " + unit + " and not in EUR/MWH");
        }
        Instant start = OffsetDateTime.parse(take("start")).toInstant();
        Duration length =
                Duration.between(start, OffsetDateTime.parse(take("end")).toInstant());
        Duration step = Duration.parse(take("resolution"));
        if (!RESOLUTION_MINUTES.contains(step.toMinutes()) || length.compareTo(MAX_PERIOD) > 0) {
            throw new SourceException("a period of " + length + " in steps of " + step + " is not a day-ahead auction");
        }
        String price = "";
        for (int at = 0; at < length.dividedBy(step); at++) {
            price = points.getOrDefault(at + 1, STEPS.equals(latest.get("curveType")) ? price : "");
            batch.power(start.plus(step.multipliedBy(at)), (int) step.toMinutes(), price);
        }
    }
}
