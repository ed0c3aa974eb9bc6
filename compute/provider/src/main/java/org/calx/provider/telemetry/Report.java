package org.calx.provider.telemetry;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/** What one output of a tool says. A reader fills the parts that its tool has. */
public final class Report {
    final List<Gpu> gpus = new ArrayList<>();
    final List<Finding> findings = new ArrayList<>();
    final List<Xid> xids = new ArrayList<>();
    String driverVersion;
    Collective collective;
    List<Allocation> jobs;

    private final String format;

    /**
     * A run of nccl-tests at its largest message size, which shows the links' bandwidth; the tool's own average does not.
     *
     * @param operation such as {@code all_reduce}, or null if the output does not tell
     * @param busGbPerS out of place
     * @param wrong values that failed validation, or null if it was off
     */
    public record Collective(String operation, long sizeBytes, double algorithmGbPerS, double busGbPerS, Long wrong) {}

    Report(String format) {
        this.format = format;
    }

    void add(String vendor, Fields fields) {
        Gpu gpu = new Gpu(vendor, fields);
        findings.addAll(HealthRules.check(gpus.size(), gpu));
        gpus.add(gpu);
    }

    /** Compares the driver's own count with the GPUs that it listed. */
    void expect(String attached) {
        if (attached != null && attached.matches("\\d{1,6}") && Integer.parseInt(attached) != gpus.size()) {
            findings.add(new Finding(
                    null,
                    "gpu_count",
                    Finding.Severity.WATCH,
                    gpus.size() + " GPUs listed",
                    attached + " attached",
                    "query without -i; if a GPU is still missing, look for Xid 79 in the kernel log"));
        }
    }

    /**
     * Returns a copy without some GPUs and their findings.
     *
     * @param isKept takes a GPU's PCI address as the tool printed it, or the text of a finding that has no listed GPU
     */
    public Report only(Predicate<String> isKept) {
        Report kept = new Report(format);
        kept.driverVersion = driverVersion;
        gpus.stream().filter(gpu -> isKept.test(gpu.text(Metric.PCI_BUS_ID))).forEach(kept.gpus::add);
        xids.stream().filter(xid -> isKept.test(xid.pciBusId())).forEach(kept.xids::add);
        for (Finding each : findings) {
            Integer position = each.gpu() == null ? null : kept.gpus.indexOf(gpus.get(each.gpu()));
            if (position == null ? isKept.test(each.found()) : position >= 0) {
                kept.findings.add(new Finding(
                        position, each.code(), each.severity(), each.found(), each.required(), each.remedy()));
            }
        }
        return kept;
    }

    public String format() {
        return format;
    }

    /** Null if unknown. */
    public String driverVersion() {
        return driverVersion;
    }

    public List<Gpu> gpus() {
        return List.copyOf(gpus);
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    public List<Xid> xids() {
        return List.copyOf(xids);
    }

    /** Null unless this is the output of nccl-tests. */
    public Collective collective() {
        return collective;
    }

    /** Null unless this is the output of sacct. */
    public List<Allocation> jobs() {
        return jobs;
    }

    /** The sum over jobs, or null if the output lacks the allocation or the time of one. */
    public Long gpuSeconds() {
        if (jobs == null || jobs.stream().anyMatch(job -> job.gpuSeconds() == null)) {
            return null;
        }
        return jobs.stream().mapToLong(Allocation::gpuSeconds).sum();
    }

    /** The document of {@code calx provider inspect --json}, for a mapper that writes snake case. */
    public Map<String, Object> toMap() {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("format", format);
        map.put("driver_version", driverVersion);
        map.put("gpus", gpus.stream().map(Gpu::toMap).toList());
        map.put("findings", findings);
        if (!xids.isEmpty()) {
            map.put("xids", xids);
        }
        if (collective != null) {
            map.put("collective", collective);
        }
        if (jobs != null) {
            map.put("jobs", jobs);
            map.put("gpu_seconds", gpuSeconds());
        }
        return map;
    }

    /** The same for a terminal. */
    public String toText() {
        StringBuilder text = new StringBuilder(format + (driverVersion == null ? "" : ", driver " + driverVersion));
        for (int position = 0; position < gpus.size(); position++) {
            Map<String, Object> gpu = gpus.get(position).toMap();
            gpu.replaceAll((_, value) -> value == null ? "?" : value);
            text.append("\nGPU %d  %s  %s MiB  %s %%  %s C  %s W"
                    .formatted(
                            position,
                            gpu.get("model"),
                            gpu.get("memory_mib"),
                            gpu.get("utilisation_pct"),
                            gpu.get("temperature_c"),
                            gpu.get("power_w")));
        }
        if (collective != null) {
            text.append("\nbus bandwidth " + collective.busGbPerS() + " GB/s at " + collective.sizeBytes() + " bytes");
        }
        if (jobs != null) {
            text.append("\n" + jobs.size() + " jobs, " + (gpuSeconds() == null ? "?" : gpuSeconds()) + " GPU-seconds");
        }
        for (Finding finding : findings) {
            text.append("\n%s: %s%s: %s (required: %s); %s"
                    .formatted(
                            finding.severity().name().toLowerCase(Locale.ROOT),
                            finding.gpu() == null ? "" : "GPU " + finding.gpu() + " ",
                            finding.code(),
                            finding.found(),
                            finding.required(),
                            finding.remedy()));
        }
        return text.toString().replaceAll("[\\p{Cntrl}&&[^\\n]]", "?");
    }
}
