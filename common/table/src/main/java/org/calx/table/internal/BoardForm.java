package org.calx.table.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The exchange's name of a GPU that is sold in several board forms. {@code H100}, {@code H200} and {@code A100} are the SXM forms (the A100
 * with 80 GB); the others rent at other prices and are other models: {@code H100PCIE}, {@code H100NVL}, {@code A100SXM40}, {@code A100PCIE40}.
 * The form may be in the model's name, in a column of its own, or in the name of the instance.
 */
public final class BoardForm {
    private static final Pattern MODEL = Pattern.compile(
            "(?:NVIDIA|TESLA|HGX|DGX)*(H100|H200|A100|B200|B300)((?:SXM[2-6](?!0)|SXM|PCIE|NVL|NVLINK|HBM[23]E?|[0-9]{2,3}(?:GB?)?)*)");
    private static final Pattern NVL = Pattern.compile("NVL(?!INK)");
    private static final Pattern GB_40 = Pattern.compile("(?<![0-9])40 ?GB");
    private static final Pattern GB_80 = Pattern.compile("(?<![0-9])80 ?GB");
    /** Azure's NC series has cards; its ND series has SXM modules. */
    private static final Pattern AZURE_CARD = Pattern.compile("STANDARD_NC");
    /** RunPod's catalogue calls the PCIe card H100 or A100-80GB, and the module H100-SXM or A100-80GB-SXM. */
    private static final Pattern RUNPOD_CARD = Pattern.compile("X_(H100|A100-80GB)_(SECURE|COMMUNITY)");

    private BoardForm() {}

    /**
     * Names a model with its form.
     *
     * @param model in upper case, without separators; returned as it is unless it has several forms
     * @param hints other texts about it, in upper case; they count where the model's name names no card
     */
    public static String name(String model, String hints) {
        Matcher parts = MODEL.matcher(model);
        if (!parts.matches()) {
            return model;
        }
        String family = parts.group(1);
        String form = form(family, parts.group(2));
        form = form.isEmpty() ? form(family, hints) : form;
        if (!"A100".equals(family)) {
            return family + form;
        }
        boolean has40Gb = (GB_40.matcher(hints).find() || parts.group(2).contains("40"))
                && !GB_80.matcher(hints).find();
        return has40Gb ? family + (form.isEmpty() ? "SXM" : form) + "40" : family + form;
    }

    /** Empty for SXM, or if the text does not say. */
    private static String form(String family, String text) {
        if (text.contains("SXM")) {
            return "";
        }
        boolean isAzureCard = AZURE_CARD.matcher(text).find();
        if (family.startsWith("H") && (NVL.matcher(text).find() || isAzureCard)) {
            return "NVL";
        }
        boolean isCard = text.contains("PCIE")
                || isAzureCard
                || RUNPOD_CARD.matcher(text).find();
        // The only H200 card is the NVL.
        return !isCard ? "" : "H200".equals(family) ? "NVL" : "PCIE";
    }
}
