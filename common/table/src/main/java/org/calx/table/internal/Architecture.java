package org.calx.table.internal;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A generation of accelerators. A pattern gives its models, so that it also covers cards that the catalogue does not list.
 *
 * @param minCuda the first CUDA version whose builds run on it
 */
public record Architecture(String name, String vendor, Pattern models, String minCuda) {
    private static final String NVIDIA = "nvidia";

    /** The first that matches counts. */
    public static final List<Architecture> ALL = List.of(
            new Architecture("blackwell", NVIDIA, "G?B[123]00|GB10|RTX50[5-9]0|RTX-?PRO.*|.*BLACKWELL", "12.8"),
            new Architecture("hopper", NVIDIA, "G?H[128]00|H20", "11.8"),
            new Architecture("ada", NVIDIA, "L[24]0?|RTX40[5-9]0|.*ADA", "11.0"),
            new Architecture("ampere", NVIDIA, "A[18]00|A[134]0|A16|A2|RTX30[5-9]0|(RTX)?A\\d{4}", "11.0"),
            new Architecture("turing", NVIDIA, "T4|RTX20[678]0|(QUADRO)?RTX[4568]000|GTX16\\d0", "10.0"),
            new Architecture("volta", NVIDIA, "G?V100(32GB)?", "9.0"),
            new Architecture("pascal", NVIDIA, "(TESLA-)?P(100|40?|4000)|GTX10\\d0", "8.0"),
            new Architecture("cdna4", "amd", "MI35\\d", "0"),
            new Architecture("cdna3", "amd", "MI3[02]\\d", "0"),
            new Architecture("cdna2", "amd", "MI2\\d0", "0"),
            new Architecture("cdna1", "amd", "MI100", "0"),
            new Architecture("ascend-a3", "huawei", "(ASCEND)?910C", "0"),
            new Architecture("ascend-a2", "huawei", "(ASCEND)?910B\\d?", "0"),
            new Architecture("dcu", "hygon", "K100", "0"));

    private Architecture(String name, String vendor, String models, String minCuda) {
        this(name, vendor, Pattern.compile("(?i)(" + models + ")(\\D.*)?"), minCuda);
    }

    /** That of a model under any of its names; empty if it is unknown. */
    public static Optional<Architecture> of(String model) {
        String name = Accelerators.builtIn().identify(model).orElse(model);
        return ALL.stream().filter(each -> each.models.matcher(name).matches()).findFirst();
    }
}
