package org.calx.provider.telemetry;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the traded product of a card. The PCI device id comes first, because drivers call new cards "Graphics Device". */
final class Products {
    private static final Map<String, String> BY_DEVICE_ID = Map.of(
            "2330",
            "H100",
            "2331",
            "H100-PCIE",
            "2335",
            "H200",
            "20b0",
            "A100-40GB",
            "20b2",
            "A100",
            "738c",
            "MI100",
            "74a1",
            "MI300X",
            "74a5",
            "MI325X",
            "75a3",
            "MI355X",
            "740f",
            "MI210");
    private static final Pattern FAMILY = Pattern.compile(
            "\\b(G?[ABHLTV]\\d{1,3}[GS]?|MI\\d{2,3}[AX]?|[RG]TX ?A?\\d{3,4}( TI| SUPER)?|RX \\d{4}|[39]10[A-Z]?)(?=\\d?\\b)");

    private Products() {}

    /** @return null if neither identifies the card; an unlisted model keeps its own name, so it can be offered at once */
    static String of(String model, String pciDeviceId) {
        String id =
                pciDeviceId == null ? "" : pciDeviceId.toLowerCase(Locale.ROOT).replaceFirst("^0x", "");
        String known = id.length() < 4 ? null : BY_DEVICE_ID.get(id.substring(0, 4));
        if (known != null || model == null || model.endsWith("Graphics Device")) {
            return known;
        }
        String name = model.toUpperCase(Locale.ROOT).replace("ASCEND", "");
        Matcher family = FAMILY.matcher(name);
        if (!family.find()) {
            return name.replaceFirst("^NVIDIA ", "").strip().replaceAll("[^A-Z0-9]+", "-");
        }
        String product = family.group(1).replace(" ", "");
        if (product.matches("[AH][128]00")) {
            product += name.contains("PCIE") ? "-PCIE" : name.contains("NVL") ? "-NVL" : "";
            product += name.contains("40GB") ? "-40GB" : "";
        }
        return product;
    }
}
