package org.calx.provider.telemetry;

import static org.calx.provider.telemetry.Finding.Severity.DRAIN;
import static org.calx.provider.telemetry.Finding.Severity.WATCH;

import java.util.ArrayList;
import java.util.List;
import org.calx.provider.telemetry.Finding.Severity;

/** The passive checks of one GPU's reading. */
final class HealthRules {
    private static final double MAX_TEMPERATURE_C = 90;
    private static final String RESET = "stop the GPU's jobs and reset it with nvidia-smi -r, or restart the machine";
    private static final String COOL = "check fans, airflow and inlet temperature";

    private final List<Finding> findings = new ArrayList<>();
    private final int position;
    private final Gpu gpu;

    private HealthRules(int position, Gpu gpu) {
        this.position = position;
        this.gpu = gpu;
    }

    static List<Finding> check(int position, Gpu gpu) {
        HealthRules rules = new HealthRules(position, gpu);
        rules.flags();
        rules.numbers();
        rules.verdicts();
        rules.fabric();
        return rules.findings;
    }

    private void flags() {
        flag(Metric.REMAP_PENDING, "a memory repair is pending", RESET);
        flag(Metric.REMAP_FAILED, "a memory repair failed", "replace the card");
        flag(Metric.RESET_REQUIRED, "the driver asks for a reset", RESET);
        flag(Metric.HW_POWER_BRAKE, "the power brake is on", "check the power supplies and their cables");
        flag(Metric.HW_THERMAL_SLOWDOWN, "slowed down by heat", COOL);
        flag(Metric.HW_SLOWDOWN, "slowed down by the hardware", "check cooling and power supplies");
    }

    private void numbers() {
        above(Metric.ECC_UNCORRECTED, 0, DRAIN, RESET);
        above(Metric.REMAPPED_ROWS_UNCORRECTABLE, 0, WATCH, "plan to replace the card if the count grows");
        above(Metric.TEMPERATURE_C, MAX_TEMPERATURE_C, WATCH, COOL);
        // Cards without a bridge show every link as inactive, and bridged cards some: an H100 NVL uses 12 of its 18.
        if (gpu.exceeds(Metric.NVLINKS_ACTIVE, 0)) {
            boolean bridged =
                    String.valueOf(gpu.text(Metric.MODEL)).matches("(?i).*\\b(PCIE|NVL|RTX|DGXS|A30|A40)\\b.*");
            above(
                    Metric.NVLINKS_INACTIVE,
                    0,
                    bridged ? WATCH : DRAIN,
                    bridged
                            ? "compare with the bridges that are fitted"
                            : "restart nvidia-fabricmanager, then reset the GPUs");
        }
        Double width = gpu.number(Metric.PCIE_WIDTH);
        if (width != null && gpu.exceeds(Metric.PCIE_WIDTH_MAX, width)) {
            String required = "x" + gpu.number(Metric.PCIE_WIDTH_MAX).intValue();
            add("pcie_width", WATCH, "x" + width.intValue(), required, "reseat the card in a full-width slot");
        }
        if (gpu.exceeds(Metric.LAST_XID, 0)) {
            String found = "Xid " + gpu.number(Metric.LAST_XID).intValue() + " at some time";
            add("last_xid", WATCH, found, "no Xid", "read the kernel log: this gauge stays set after recovery");
        }
    }

    private void verdicts() {
        String action = gpu.text(Metric.RECOVERY_ACTION);
        if (action != null && !"None".equalsIgnoreCase(action)) {
            add("recovery_action", DRAIN, action, "None", RESET);
        }
        String health = gpu.text(Metric.VENDOR_HEALTH);
        if (health != null && !"OK".equalsIgnoreCase(health)) {
            Severity severity = "Warning".equalsIgnoreCase(health) ? WATCH : DRAIN;
            add("vendor_health", severity, health, "OK", "run the vendor's diagnosis on this device");
        }
    }

    /** Until a GPU has registered with the fabric, it is listed as usual, and CUDA fails with error 802. */
    private void fabric() {
        String state = gpu.text(Metric.FABRIC_STATE);
        String result = "Completed".equalsIgnoreCase(state) ? gpu.text(Metric.FABRIC_STATUS) : state;
        if (result != null && !result.matches("(?i)(NVML_)?Success|NVML_ERROR_NOT_SUPPORTED")) {
            add(
                    "fabric",
                    DRAIN,
                    "the NVLink fabric is not ready: " + result,
                    "Completed, Success",
                    "start nvidia-fabricmanager, whose version must be the driver's");
        }
    }

    private void flag(Metric metric, String found, String remedy) {
        if (gpu.is(metric)) {
            add(metric.jsonName(), DRAIN, found, "not set", remedy);
        }
    }

    private void above(Metric metric, double limit, Severity severity, String remedy) {
        if (gpu.exceeds(metric, limit)) {
            String found = Long.toString(Math.round(gpu.number(metric)));
            add(metric.jsonName(), severity, found, "at most " + Math.round(limit), remedy);
        }
    }

    private void add(String code, Severity severity, String found, String required, String remedy) {
        findings.add(new Finding(position, code, severity, found, required, remedy));
    }
}
