package org.calx.analytics.internal.bill;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.calx.table.internal.Accelerators;
import org.calx.table.internal.GpuInstance;

/** Finds the GPUs in the description of a charge. Not thread-safe. */
final class GpuNames {
    private static final int MAX_REMEMBERED = 20_000;
    private static final Pattern AWS =
            Pattern.compile("(?<![a-z0-9])(?:p|gr?)\\d[a-z0-9-]{0,12}\\.(?:\\d*x?large|metal)");
    private static final Pattern AZURE = Pattern.compile(
            "(?<![a-z0-9])n(?:cc?|[dv])\\d+[a-z]{0,6}?(?:(?:[ _]?(?:ndr|no?ib|flex))?(?:[ _]?(?:[ahtv]\\d{1,3}|mi\\d+x|gb\\d+))?[ _]?v\\d|$)");

    /** The family with its cores, letters for features such as the network, and the GPU with the version. */
    private static final Pattern AZURE_SIZE = Pattern.compile("(n[a-z]+\\d+)[a-z]*?((?:mi|gb|[ahtv])\\d+x?v\\d)");

    private static final Pattern ORACLE = Pattern.compile("gpu (?:standard )?- (?:e3|v2|x7)\\b");

    /** Without such a word, A10 or P40 is rather a machine or a disk. */
    private static final Pattern GPU_WORD = Pattern.compile("gpu|nvidia|rtx| rental$");

    /** Google's plain A100 is the one with 40 GB. */
    private static final Pattern SMALL_A100 = Pattern.compile("tesla a100 gpu|a100 gpu (running|attached)");

    /** A whole machine, as in {@code 8x H100}, {@code BM.GPU.H100.8} or {@code H100 x 8}. */
    private static final Pattern COUNT =
            Pattern.compile("(?<![a-z0-9])([1-9]\\d?) ?[x×*]|(?:[ \\d][x×*] ?|m\\.gpu\\.[\\w-]+\\.)([1-9]\\d?)\\b");

    private static final int MAX_DESCRIPTION_CHARS = 300;
    private static final String RTX_MODEL = "RTXPRO6000";

    /** The cores and memory of Google's machine series that always have GPUs. */
    private static final Pattern GOOGLE_HOST =
            Pattern.compile("\\b(a2|a3(?: ?(?:plus|mega|ultra))?|g2|g4)(?: custom)?(?: instance)? (?:core|cpu|ram)\\b");

    /** A2 is missing, because its SKUs serve both sizes of the A100. */
    private static final Map<String, String> MODEL_BY_SERIES =
            Map.of("a3", "H100", "a3plus", "H100", "a3mega", "H100", "a3ultra", "H200", "g2", "L4", "g4", RTX_MODEL);

    private static final Pattern SURCHARGE = Pattern.compile("ebsoptimized|mbps per|unused|reservation:|per reservation"
            + "|dedicatedres|software ?usage|licens|^commitment|management|\\bemr\\b|premium|ai enterprise");

    /** GPUs without a name that is known here, as in a dedicated host or another cloud's service. */
    private static final Pattern OTHER = Pattern.compile("gpu|nvidia|hostusage:[pg]\\d|^n[cdv]\\d");

    private static final Map<String, GpuInstance> INSTANCES =
            GpuInstance.all().stream().collect(Collectors.toMap(each -> key(each.name()), each -> each));

    private final Map<String, Named> remembered = new HashMap<>();

    /** What a charge pays for. */
    enum Item {
        /** The hours of a whole instance. */
        INSTANCE,
        /** The hours of one GPU, without cores and memory. */
        GPU,
        /** Something beside the hours, which another row has. */
        SURCHARGE,
        /** A Capacity Block, whose hours are in other rows and perhaps in other months. */
        BLOCK
    }

    /**
     * What a text names.
     *
     * @param model the GPU model, or the instance if its GPUs are unknown; empty for no GPU
     * @param gpus in one unit of the charge; 0 if unknown
     * @param sharedBy how many units share those GPUs
     */
    record Named(String model, int gpus, int sharedBy, Item item) {
        Named(String model, int gpus, Item item) {
            this(model, gpus, 1, item);
        }

        boolean hasHours() {
            return item == Item.INSTANCE || item == Item.GPU;
        }

        /** Whether the bill does not show which cores and memory belong to it. */
        boolean lacksHost() {
            return item == Item.GPU && model.matches("A100.*|[TP]4|[PV]100");
        }
    }

    Named of(String text) {
        if (remembered.size() > MAX_REMEMBERED) {
            remembered.clear();
        }
        return remembered.computeIfAbsent(text, GpuNames::find);
    }

    private static Named find(String written) {
        String text = written.toLowerCase(Locale.ROOT).replaceAll("\\h+", " ");
        Matcher instance = AWS.matcher(text);
        if (instance.find()
                || instance.usePattern(AZURE).reset().find()
                || instance.usePattern(ORACLE).reset().find()) {
            GpuInstance known = instance(key(instance.group()));
            return known == null
                    ? unknown(instance.group())
                    : new Named(known.model(), known.gpus(), known.sharedBy(), item(text, Item.INSTANCE));
        }
        Matcher host = GOOGLE_HOST.matcher(text);
        if (host.find()) {
            String model = MODEL_BY_SERIES.get(key(host.group(1)));
            return model == null ? unknown("A2 cores and memory") : new Named(model, 1, Item.SURCHARGE);
        }
        // Google writes its machine series first, and A2 is also a GPU.
        String description = text.substring(0, Math.min(text.length(), MAX_DESCRIPTION_CHARS))
                .replaceFirst("^a2 (?!rental)", "");
        Optional<String> model = GPU_WORD.matcher(text).find()
                ? Accelerators.builtIn().namedIn(description.replaceAll("(?<=\\d)x(?=\\d|[a-z]+\\d)", " "))
                : Optional.empty();
        if (model.isEmpty()) {
            return unknown(OTHER.matcher(text).find() ? "other machines" : "");
        }
        Matcher count = COUNT.matcher(description);
        int gpus = count.find() ? Integer.parseInt(count.group(count.group(1) == null ? 2 : 1)) : 1;
        return new Named(
                SMALL_A100.matcher(text).find() ? "A100SXM40" : model.get(),
                gpus,
                item(text, text.contains("nvidia") && gpus == 1 ? Item.GPU : Item.INSTANCE));
    }

    /** An unlisted variant of an Azure size has the GPUs of the listed ones, if those agree. Null if it is unknown. */
    private static GpuInstance instance(String key) {
        Matcher size = AZURE_SIZE.matcher(key);
        if (INSTANCES.containsKey(key) || !size.matches()) {
            return INSTANCES.get(key);
        }
        List<GpuInstance> alike = INSTANCES.keySet().stream()
                .filter(other -> other.matches(size.group(1) + "[a-z]*" + size.group(2)))
                .map(INSTANCES::get)
                .toList();
        return alike.stream().map(GpuInstance::model).distinct().count() == 1 ? alike.getFirst() : null;
    }

    private static Named unknown(String what) {
        return new Named(what, 0, Item.INSTANCE);
    }

    private static Item item(String text, Item otherwise) {
        if (text.contains("capacityblockfee")) {
            return Item.BLOCK;
        }
        return SURCHARGE.matcher(text).find() ? Item.SURCHARGE : otherwise;
    }

    private static String key(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("standard|[ _]", "");
    }
}
