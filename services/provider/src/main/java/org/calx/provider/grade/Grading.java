package org.calx.provider.grade;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.calx.grid.protocol.Enrolment;
import org.calx.grid.protocol.Enrolment.Grade;
import org.calx.grid.protocol.Enrolment.GradeClass;

/** Version 1 of the standard compute unit and of the quality classes. A change of any constant here is a new version. */
public final class Grading {
    public static final int UNIT_VERSION = 1;

    /** How long a measurement counts. */
    public static final Duration VALIDITY = Duration.ofDays(30);

    /**
     * What a good specimen achieves.
     *
     * @param tflops the best measured BF16 product (stas00/ml-engineering)
     * @param memoryGbps the data sheet's
     * @param allReduceGbps the floor for eight GPUs (Azure/azurehpc-health-checks), or 0
     * @param memoryMib a little under what the driver reports
     */
    private record Reference(double tflops, double memoryGbps, double allReduceGbps, long memoryMib) {}

    private static final Reference UNIT = new Reference(795, 3350, 460, 79_000);
    private static final Map<String, Reference> REFERENCES = Map.of(
            "H100",
            UNIT,
            "H200",
            new Reference(795, 4800, 431, 139_000),
            "A100",
            new Reference(271, 2040, 228, 79_000),
            "A100-PCIE",
            new Reference(253, 1940, 0, 79_000),
            "B200",
            new Reference(1745, 8000, 0, 175_000),
            "MI300X",
            new Reference(668, 5300, 314, 190_000),
            // Calx's own choice, for one core running CpuBenchmark.
            Enrolment.CPU,
            new Reference(0.02, 12, 0, 0));

    /** A copy reaches about this share of a data sheet's bandwidth. */
    private static final double COPY_EFFICIENCY = 0.85;

    /** Stands in for the interconnect of a single GPU: about that of PCIe. */
    private static final double NO_INTERCONNECT = 0.05;

    private static final double CLASS_A = 0.85;
    private static final double CLASS_B = 0.6;

    private Grading() {}

    /** @param memoryMib of one GPU, or null if unknown @param units how many GPUs or cores took part */
    public static Grade grade(String model, int units, Long memoryMib, Measurement measured) {
        return new Grade(
                gradeClass(REFERENCES.get(model), units, memoryMib, measured),
                UNIT_VERSION,
                rounded(standardUnits(measured)),
                Optional.of(rounded(measured.tflops())),
                Optional.of(rounded(measured.memoryGbps())),
                Optional.ofNullable(measured.allReduceGbps()).map(Grading::rounded),
                measured.measuredS(),
                measured.measuredS() + VALIDITY.toSeconds());
    }

    /** A weighted geometric mean relative to an H100 SXM, so that no strength makes up for a missing one. */
    public static double standardUnits(Measurement measured) {
        double interconnect =
                measured.allReduceGbps() == null ? NO_INTERCONNECT : measured.allReduceGbps() / UNIT.allReduceGbps();
        return Math.pow(measured.tflops() / UNIT.tflops(), 0.5)
                * Math.pow(measured.memoryGbps() / (UNIT.memoryGbps() * COPY_EFFICIENCY), 0.3)
                * Math.pow(interconnect, 0.2);
    }

    /** The weakest of the measurements decides. A model without a reference can be sold, as class B. */
    private static GradeClass gradeClass(Reference reference, int units, Long memoryMib, Measurement measured) {
        if (reference == null) {
            return GradeClass.B;
        }
        double share = Math.min(
                measured.tflops() / reference.tflops(),
                measured.memoryGbps() / (reference.memoryGbps() * COPY_EFFICIENCY));
        if (units >= 8 && reference.allReduceGbps() > 0) {
            share = Math.min(
                    share, measured.allReduceGbps() == null ? 0 : measured.allReduceGbps() / reference.allReduceGbps());
        }
        if (memoryMib != null && memoryMib < reference.memoryMib()) {
            return GradeClass.C;
        }
        return share >= CLASS_A ? GradeClass.A : share >= CLASS_B ? GradeClass.B : GradeClass.C;
    }

    private static BigDecimal rounded(double value) {
        return new BigDecimal(value, new MathContext(4));
    }
}
