package org.calx.app.index;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.index.methodology.ComputeUnits;
import org.calx.index.run.FixingsFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code calx index units}. */
@Command(name = "units", description = "Compare GPU models in compute units. No contract settles on these units.")
public final class UnitsIndexCommand implements Callable<Integer> {
    @Option(names = "--fixings", paramLabel = "FILE", description = "A fixings.csv; adds each model's price per unit.")
    private Path fixings;

    @Override
    public Integer call() throws IOException {
        Map<String, Double> prices = new HashMap<>();
        if (fixings != null) {
            // The last value of each index.
            IndexInputs.refusing(List.of(fixings), () -> {
                FixingsFile.read(fixings, IndexInputs::tell, (_, index, micros) -> prices.put(index, micros / 1e6));
                return null;
            });
        }
        System.out.println("model,bf16_tflops,bandwidth_tb_s,memory_gb,training_units,inference_units,"
                + "usd_per_training_unit,usd_per_inference_unit,source");
        for (ComputeUnits one : ComputeUnits.all()) {
            Double price = prices.get(one.model());
            System.out.printf(
                    Locale.ROOT,
                    "%s,%s,%s,%s,%.4f,%.4f,%s,%s,%s%n",
                    one.model(),
                    one.sheet().bf16Tflops(),
                    one.sheet().bandwidthTbPerSecond(),
                    one.sheet().memoryGb(),
                    one.training(),
                    one.inference(),
                    price == null ? "" : String.format(Locale.ROOT, "%.6f", price / one.training()),
                    price == null ? "" : String.format(Locale.ROOT, "%.6f", price / one.inference()),
                    one.sheet().source());
        }
        return ExitCode.OK;
    }
}
