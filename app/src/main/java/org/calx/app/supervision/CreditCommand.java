package org.calx.app.supervision;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.method.ApiJson;
import org.calx.supervision.credit.Companies;
import org.calx.supervision.credit.Scorecard;
import org.calx.table.TextFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;

/** {@code calx credit}. */
@Command(name = "credit", description = "Rate companies from their financial statements, or fit the scorecard.")
public final class CreditCommand {
    private static final String FILE = "CSV or ARFF with a company on each row: statement items, or Attr1 to Attr64.";

    @Command(name = "rate", description = "Print each company's rating, probability of failing and reasons.")
    void rate(
            @Option(names = "--statements", required = true, paramLabel = "FILE", description = FILE) Path file,
            @Option(
                            names = "--model",
                            paramLabel = "FILE",
                            description = "A scorecard from 'credit fit' in place of the built-in one.")
                    Path model,
            @Option(names = "--json", description = "Print JSON.") boolean json)
            throws IOException {
        Scorecard card = model == null ? Scorecard.builtIn() : read(model);
        List<Companies.Company> companies = Companies.read(file);
        List<Scorecard.Assessment> results = companies.stream()
                .map(company -> card.assess(company.ratios(), Scorecard.Conduct.CLEAN))
                .toList();
        if (json) {
            Output.json(results);
        } else {
            Output.row("rating", "probability", "reasons");
            results.forEach(each -> Output.row(each.rating(), each.probability(), String.join("; ", each.reasons())));
        }
        if (!Double.isNaN(card.auc(companies))) {
            System.err.printf(
                    Locale.ROOT,
                    "AUC against the file's labels: %.3f; the scorecard was fitted on %s%n",
                    card.auc(companies),
                    card.source());
        }
    }

    @Command(
            name = "fit",
            description = "Print a scorecard fitted to companies of which a column 'class' says whether they failed.")
    void fit(
            @Option(names = "--statements", required = true, paramLabel = "FILE", description = FILE) Path file,
            @Option(
                            names = "--source",
                            paramLabel = "TEXT",
                            description = "Credit for the data; the file's name if left out.")
                    String source)
            throws IOException {
        List<Companies.Company> companies = Companies.read(file);
        Output.json(Output.checked(
                () -> Scorecard.fit(source == null ? file.getFileName().toString() : source, companies)));
    }

    private static Scorecard read(Path file) throws IOException {
        try {
            return ApiJson.MAPPER.readValue(TextFile.read(file), Scorecard.class);
        } catch (JacksonException e) {
            throw new UserError(ExitCode.USAGE, file + " is not a scorecard: " + e.getOriginalMessage(), e);
        }
    }
}
