package org.calx.venue.internal.collect;

import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;
import tools.jackson.databind.JsonNode;

/** Reads the daily snapshot of gpurentalprices.com. */
final class RentalFeed {
    private static final List<String> REQUIRED = List.of("provider", "gpu", "usd_hr", "kind", "fetched_at");
    private static final Map<String, String> TERMS_BY_KIND =
            Map.of("marketplace", "on-demand", "secure", "tier:secure", "community", "tier:community", "", "none");
    private static final Map<String, String> TERMS_BY_MONTHS = Map.of("1", "1m", "12", "1y", "36", "3y");

    private RentalFeed() {}

    static void read(Answers answers, String url, Batch batch) {
        JsonNode snapshot = answers.json(url);
        String date = LocalDate.parse(Answers.cell(snapshot, "date")).toString();
        JsonNode offers = Answers.list(snapshot, "offers");
        for (String field : REQUIRED) {
            if (!offers.isEmpty() && offers.findValue(field) == null) {
                throw Answers.changed(field);
            }
        }
        offers.forEach(offer -> add(offer, date, batch));
    }

    private static void add(JsonNode offer, String date, Batch batch) {
        String gpu = cell(offer, "gpu");
        String kind = cell(offer, "kind");
        String name = cell(offer, "provider") + " " + gpu;
        String fetched = cell(offer, "fetched_at");
        String months = cell(offer, "/commitment/months").replaceFirst("\\.0+$", "");
        boolean isCommitted = "reserved".equals(kind) || !months.matches("0?");
        if (!fetched.matches("(\\d{4}-\\d\\d-\\d\\d.*)?")) {
            batch.dropped().skipUnreadable(name, "fetched_at", "'" + fetched + "' is not a time");
        } else if (!fetched.isEmpty() && fetched.compareTo(date) < 0) {
            batch.dropped().skip("stale", name);
        } else if (isCommitted && !TERMS_BY_MONTHS.containsKey(months)) {
            batch.dropped().skip("a term other than 1, 12 or 36 months", name);
        } else {
            batch.offer(Map.of(
                    "date", date,
                    "provider", cell(offer, "provider"),
                    "region", cell(offer, "region"),
                    "model", gpu,
                    "gpu_count", cell(offer, "min_gpus"),
                    "term", isCommitted ? TERMS_BY_MONTHS.get(months) : TERMS_BY_KIND.getOrDefault(kind, kind),
                    "price", cell(offer, "usd_hr"),
                    "instance", gpu.contains("-") ? "" : cell(offer, "instance") + " " + cell(offer, "vram_gb") + "GB",
                    "source", origin(offer)));
        }
    }

    /** Identifies the page and the item from which the feed took a price. When either changes, the old price is no basis for a move. */
    private static String origin(JsonNode offer) {
        String page = cell(offer, "source_url").replaceFirst("[?#].*", "");
        CRC32 checksum = new CRC32();
        checksum.update(String.join("\n", page, cell(offer, "gpu"), cell(offer, "kind"), cell(offer, "instance"))
                .getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    /** Empty if the offer lacks the field, so that one bad offer does not cost the others. */
    private static String cell(JsonNode offer, String field) {
        JsonNode value = Answers.at(offer, field);
        return value.isValueNode() ? Answers.cell(offer, field).strip() : value.toString();
    }
}
