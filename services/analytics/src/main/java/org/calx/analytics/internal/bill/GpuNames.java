package org.calx.analytics.internal.bill;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.table.internal.GpuInstance;

/** Finds the GPUs in the description of a charge. Not thread-safe. */
final class GpuNames {
    private static final int MAX_REMEMBERED = 20_000;
    private static final Pattern AWS =
            Pattern.compile("(?<![a-z0-9])(?:p|gr?)\\d[a-z0-9-]{0,12}\\.(?:\\d*xlarge|metal)");
    private static final Pattern AZURE =
            Pattern.compile("(?<![a-z0-9])n[cdv]\\d+[a-z]{0,6}?(?:[ _]?(?:[aht]\\d+|mi\\d+x|gb\\d+))?[ _]?v\\d");
    private static final Pattern GOOGLE =
            Pattern.compile("\\b(g?[abh]\\d00|[ltp]4|[pv]100|rtx pro \\d+)\\b.{0,40}\\bgpu");

    /** Charges beside an instance's own, which repeat its hours. */
    private static final Pattern SURCHARGE = Pattern.compile("ebsoptimized|mbps per|unused|reservation:|per reservation"
            + "|dedicatedres|software ?usage|licens|^commitment|management|\\bemr\\b");

    /** GPUs without a name that is known here, as in a dedicated host or another cloud's service. */
    private static final Pattern OTHER = Pattern.compile("gpu|nvidia|hostusage:[pg]\\d|^n[cdv]\\d");

    private static final Map<String, GpuInstance> INSTANCES =
            GpuInstance.all().stream().collect(Collectors.toMap(each -> key(each.name()), each -> each));

    private final Map<String, Named> remembered = new HashMap<>();

    /**
     * What a text names.
     *
     * @param model the GPU model, or the instance if its GPUs are unknown; empty for no GPU
     * @param gpus in one unit of the charge; 0 if unknown
     * @param isSurcharge whether another row has the hours
     * @param isGpuOnly whether the machine's cores and memory are billed apart
     */
    record Named(String model, int gpus, boolean isSurcharge, boolean isGpuOnly) {}

    Named of(String text) {
        if (remembered.size() > MAX_REMEMBERED) {
            remembered.clear();
        }
        return remembered.computeIfAbsent(text, GpuNames::find);
    }

    private static Named find(String written) {
        String text = written.toLowerCase(Locale.ROOT).replaceAll("\\h+", " ");
        Matcher instance = AWS.matcher(text);
        if (instance.find() || instance.usePattern(AZURE).reset().find()) {
            GpuInstance known = INSTANCES.get(key(instance.group()));
            return known == null
                    ? new Named(instance.group(), 0, false, false)
                    : new Named(
                            known.model(), known.gpus(), SURCHARGE.matcher(text).find(), false);
        }
        Matcher gpu = GOOGLE.matcher(text);
        if (!text.contains("gpu") || !gpu.find()) {
            return new Named(OTHER.matcher(text).find() ? "other machines" : "", 0, false, false);
        }
        String model = key(gpu.group(1)).toUpperCase(Locale.ROOT);
        boolean isSmallA100 = "A100".equals(model) && !text.contains("80gb");
        return new Named(
                isSmallA100 ? "A100SXM40" : model, 1, SURCHARGE.matcher(text).find(), true);
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("standard|[ _]", "");
    }
}
