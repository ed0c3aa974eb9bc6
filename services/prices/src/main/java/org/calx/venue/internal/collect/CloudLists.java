package org.calx.venue.internal.collect;

import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.GpuInstance;
import tools.jackson.databind.JsonNode;

/** The public price lists of Azure, AWS and Oracle. */
final class CloudLists {
    private static final String AZURE_FILTER =
            "serviceName eq 'Virtual Machines' and priceType eq 'Consumption' and contains(armSkuName, 'Standard_N')";
    private static final Map<String, String> AWS_REGIONS = Map.of(
            "us-east-1", "US East (N. Virginia)",
            "us-east-2", "US East (Ohio)",
            "us-west-2", "US West (Oregon)",
            "eu-central-1", "EU (Frankfurt)",
            "eu-north-1", "EU (Stockholm)",
            "eu-west-1", "EU (Ireland)",
            "eu-west-2", "EU (London)",
            "ap-northeast-1", "Asia Pacific (Tokyo)",
            "ap-south-1", "Asia Pacific (Mumbai)",
            "ap-southeast-1", "Asia Pacific (Singapore)");
    private static final Pattern ORACLE_GPU =
            Pattern.compile("(?:.* - )?Compute +- GPU - (E3|[A-Z]+\\d{2,}[A-Z]?)(?: - v2)?");

    private static final Pattern ORACLE_COMPUTE =
            Pattern.compile("(?:(?:OCI|Oracle Cloud Infrastructure)\\W+)?Compute\\W+GPU\\W+[\\w ]+");
    private static final Pattern AWS_GPU_FAMILY = Pattern.compile("(p|gr?)\\d.*");
    private static final String UNKNOWN_INSTANCE = "unknown instance";

    private record Instance(String model, String gpus) {}

    private static final Map<String, Instance> INSTANCES = instances();

    private CloudLists() {}

    private static Map<String, Instance> instances() {
        Map<String, Instance> instances = new HashMap<>();
        GpuInstance.all().stream()
                .filter(GpuInstance::isCollected)
                .forEach(each -> instances.put(each.name(), new Instance(each.model(), String.valueOf(each.gpus()))));
        return instances;
    }

    /** The Retail Prices API: pages of 1,000 items, each with a link to the next. */
    static void azure(Answers answers, String url, Batch batch) {
        String first = url + (url.contains("?") ? "&" : "?") + "$filter=" + Answers.encode(AZURE_FILTER);
        Map<List<String>, JsonNode> newest = new LinkedHashMap<>();
        answers.pages(first, "NextPageLink", page -> {
            for (JsonNode item : Answers.list(page, "Items")) {
                String sku = Answers.cell(item, "armSkuName");
                if (!INSTANCES.containsKey(sku)) {
                    batch.dropped().skip(UNKNOWN_INSTANCE, sku);
                }
                // Around a change of price, a meter is listed with both.
                if (INSTANCES.containsKey(sku)
                        && isLinuxByTheHour(item)
                        && !start(item).isAfter(batch.today())) {
                    newest.merge(
                            List.of(sku, Answers.cell(item, "armRegionName"), term(item)),
                            item,
                            (one, other) -> start(other).isAfter(start(one)) ? other : one);
                }
            }
        });
        newest.values()
                .forEach(item -> batch.offer(offer(
                        "azure",
                        Answers.cell(item, "armRegionName"),
                        INSTANCES.get(Answers.cell(item, "armSkuName")),
                        term(item),
                        Answers.cell(item, "retailPrice"))));
    }

    private static LocalDate start(JsonNode item) {
        return OffsetDateTime.parse(Answers.cell(item, "effectiveStartDate")).toLocalDate();
    }

    private static String term(JsonNode item) {
        return Answers.cell(item, "meterName").contains("Spot") ? "spot" : "on-demand";
    }

    private static boolean isLinuxByTheHour(JsonNode item) {
        return !Answers.cell(item, "productName").matches(".*(Windows|Dedicated).*")
                && !Answers.cell(item, "meterName").contains("Low Priority")
                && "Consumption".equals(Answers.cell(item, "type"))
                && "USD".equals(Answers.cell(item, "currencyCode"))
                && "1 Hour".equals(Answers.cell(item, "unitOfMeasure"));
    }

    static void checkRegions(CollectorSettings settings) {
        if (!AWS_REGIONS.keySet().containsAll(settings.list("regions"))) {
            throw settings.wrong("regions", "must list some of " + new TreeSet<>(AWS_REGIONS.keySet()));
        }
    }

    /** The files behind the EC2 pricing page. The bulk price list has the same prices in hundreds of megabytes for each region. */
    static void aws(Answers answers, CollectorSettings settings, Batch batch) {
        for (String region : settings.list("regions", "us-east-1", "us-east-2", "us-west-2")) {
            String location = AWS_REGIONS.get(region);
            batch.part(region, () -> {
                JsonNode list = answers.json(settings.url + "/" + Answers.encode(location) + "/Linux/index.json");
                for (JsonNode item : Answers.list(Answers.list(list, "regions"), location)) {
                    String type = Answers.cell(item, "Instance Type");
                    Instance instance = INSTANCES.get(type);
                    if (instance != null) {
                        batch.offer(offer("aws", region, instance, "on-demand", Answers.cell(item, "price")));
                    } else if (AWS_GPU_FAMILY.matcher(type).matches()) {
                        batch.dropped().skip(UNKNOWN_INSTANCE, type);
                    }
                }
            });
        }
    }

    private static Map<String, String> offer(
            String provider, String region, Instance instance, String term, String price) {
        return Map.of(
                "provider", provider,
                "region", region,
                "model", instance.model(),
                "gpu_count", instance.gpus(),
                "term", term,
                "unit", "instance-hour",
                "price", price);
    }

    /** One list for all regions, with prices per GPU. */
    static void oracle(Answers answers, String url, Batch batch) {
        for (JsonNode item : Answers.list(answers.json(url), "items")) {
            String written = Answers.cell(item, "displayName").strip();
            // The spaces around its hyphens vary, as in "OCI- Compute".
            Matcher name =
                    ORACLE_GPU.matcher(batch.isLegacy() ? written : written.replaceAll("\\h*\\p{Pd}\\h*", " - "));
            Optional<String> listed =
                    batch.usesCatalogue() && ORACLE_COMPUTE.matcher(written).matches()
                            ? Accelerators.builtIn().namedIn(written)
                            : Optional.empty();
            if (!name.matches() && listed.isEmpty()) {
                if ("GPU Per Hour".equalsIgnoreCase(item.path("metricName").asString(""))) {
                    batch.dropped().skip("no known GPU", written);
                }
                continue;
            }
            if (!"GPU Per Hour".equalsIgnoreCase(Answers.cell(item, "metricName"))) {
                batch.dropped().skip("not priced by the GPU-hour", written);
                continue;
            }
            // E3 is the shape BM.GPU4.8.
            String model = listed.orElseGet(() -> "E3".equals(name.group(1)) ? "A100SXM40" : name.group(1));
            for (JsonNode currency : Answers.list(item, "currencyCodeLocalizations")) {
                for (JsonNode price : Answers.list(currency, "prices")) {
                    if ("USD".equals(Answers.cell(currency, "currencyCode"))
                            && "PAY_AS_YOU_GO".equals(Answers.cell(price, "model"))) {
                        batch.offer(
                                Map.of("provider", "oracle", "model", model, "price", Answers.cell(price, "value")));
                    }
                }
            }
        }
    }
}
