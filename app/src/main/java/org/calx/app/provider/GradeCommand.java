package org.calx.app.provider;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.grid.protocol.Enrolment.Grade;
import org.calx.provider.agent.Provider;
import org.calx.service.method.ApiJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx provider grade}. */
@Command(name = "grade", description = "Measure this idle machine: matrix multiply, memory bandwidth and all-reduce.")
public final class GradeCommand implements Callable<Integer> {
    @Mixin
    private ProviderOptions options;

    @Mixin
    private GradeImageOption gradeImage;

    @Option(
            names = "--cores",
            paramLabel = "N",
            description = "Measure this many cores. Default: all GPUs, or all cores without any.")
    private int cores;

    @Option(names = "--json", description = "Print the measurement as a node's grade.json.")
    private boolean json;

    @Override
    public Integer call() {
        Provider.Graded graded =
                options.with(provider -> gradeImage.applyTo(provider).grade(Math.max(0, cores)));
        Grade grade = graded.grade();
        if (json) {
            System.out.println(ApiJson.MAPPER.writeValueAsString(graded.measurement()));
            return ExitCode.OK;
        }
        System.out.println(
                graded.model() + ": class " + grade.gradeClass() + " until " + Instant.ofEpochSecond(grade.expiresS()));
        System.out.println("standard units    " + grade.standardUnits().toPlainString() + " (version "
                + grade.unitVersion() + ")");
        System.out.println("matrix multiply   " + grade.tflops().orElseThrow().toPlainString() + " TFLOPS");
        System.out.println(
                "memory bandwidth  " + grade.memoryGbps().orElseThrow().toPlainString() + " GB/s");
        grade.allReduceGbps()
                .map(BigDecimal::toPlainString)
                .ifPresent(gbps -> System.out.println("all-reduce        " + gbps + " GB/s"));
        return ExitCode.OK;
    }
}
