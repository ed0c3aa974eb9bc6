package org.calx.provider.engine.local;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * NVIDIA's driver, against which images state their needs in {@code NVIDIA_REQUIRE_*} variables.
 *
 * @param cuda the newest version of CUDA that it supports by itself
 * @param brand that of its GPUs as those variables write it, such as {@code tesla} or {@code nvidiartx}
 */
record CudaDriver(String version, String cuda, String brand) {
    private static final String VERSION = "\\d{1,9}(\\.\\d{1,9}){0,3}";
    private static final Pattern CONDITION = Pattern.compile("(cuda|driver|brand)(>=|<=|!=|=|<|>)(.+)");

    /** From the output of {@code nvidia-smi -q -x}; empty if that has no versions. */
    static Optional<CudaDriver> parse(String xml) {
        return Optional.of(new CudaDriver(
                        element(xml, "driver_version"),
                        element(xml, "cuda_version"),
                        element(xml, "product_brand").replace(" ", "").toLowerCase(Locale.ROOT)))
                .filter(driver -> driver.version.matches(VERSION) && driver.cuda.matches(VERSION));
    }

    private static String element(String xml, String name) {
        Matcher found = Pattern.compile("<" + name + ">([^<]*)<").matcher(xml);
        return found.find() ? found.group(1).strip() : "";
    }

    /** Spaces separate alternatives, and commas the conditions of one. A condition of another kind counts as met. */
    boolean meets(String requirement) {
        return Stream.of(requirement.strip().split(" +"))
                .anyMatch(alternative -> Stream.of(alternative.split(",")).allMatch(this::holds));
    }

    /** The same driver with every minor version of its CUDA, whose programs it runs by NVIDIA's minor version compatibility. */
    CudaDriver withAllMinorVersions() {
        return new CudaDriver(version, numbers(cuda)[0] + ".999", brand);
    }

    /** Whether a requirement names a newer CUDA, for which NVIDIA's compatibility libraries can make up. They refuse consumer GPUs. */
    boolean needsCompatibility(String requirement) {
        return !brand.matches("geforce.*|titan.*")
                && Stream.of(requirement.split("[ ,]"))
                        .anyMatch(condition -> condition.startsWith("cuda>") && !holds(condition));
    }

    private boolean holds(String condition) {
        Matcher parts = CONDITION.matcher(condition);
        if (!parts.matches()) {
            return true;
        }
        String wanted = parts.group(3);
        boolean isBrand = "brand".equals(parts.group(1));
        if (!isBrand && !wanted.matches(VERSION)) {
            return true;
        }
        int order = isBrand
                ? brand.compareToIgnoreCase(wanted)
                : Arrays.compare(numbers("cuda".equals(parts.group(1)) ? cuda : version), numbers(wanted));
        String operator = parts.group(2);
        return "!=".equals(operator) ? order != 0 : operator.contains(order == 0 ? "=" : order < 0 ? "<" : ">");
    }

    private static int[] numbers(String version) {
        return Stream.of(version.replaceFirst("(\\.0+)+$", "").split("\\."))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
