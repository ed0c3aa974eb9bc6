package org.calx.app.compute;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.grid.client.RpcException;
import org.calx.model.Currency;
import org.calx.service.internal.Papers.Paper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code calx compute papers}. */
@Command(
        name = "papers",
        description = "Save a finished month's numbered invoices, credit notes and payout statement as pages to print.")
final class PapersCommand extends GridCall {
    @Parameters(paramLabel = "MONTH", description = "A month such as 2027-01.")
    private String month;

    @Option(names = "--to", required = true, paramLabel = "NAME", description = "Your registered name.")
    private String name;

    @Option(names = "--address", paramLabel = "TEXT", description = "Your registered address.")
    private String address;

    @Option(names = "--tax-id", paramLabel = "ID", description = "Your tax number.")
    private String taxId;

    @Option(names = "--out", paramLabel = "FOLDER", description = "Where NUMBER.html goes (default: this folder).")
    private Path folder = Path.of(".");

    @Option(
            names = "--correct",
            description = "Cancel papers that have another name, address or tax number, and issue them again.")
    private boolean corrects;

    @Option(names = "--zh", description = "Write the pages in Chinese, as NUMBER.zh.html.")
    private boolean isChinese;

    @Override
    void run() {
        Map<String, String> buyer = new HashMap<>(Map.of("name", name));
        buyer.compute("address", (_, _) -> address);
        buyer.compute("tax_id", (_, _) -> taxId);
        Map<String, Object> params = new HashMap<>(
                Map.of("month", month, "buyer", buyer, "correct", corrects, "language", isChinese ? "zh" : "en"));
        int saved = save("private/grid.issue_papers", params);
        try {
            // Exchange fees are charged in each product's currency.
            for (Currency currency : Currency.values()) {
                params.put("currency", currency.name());
                saved += save("private/records.issue_papers", params);
            }
        } catch (RpcException e) {
            // A venue without records has no invoices for exchange fees.
            if (!e.isUnknownMethod()) {
                throw e;
            }
        }
        if (saved == 0) {
            System.err.println("Nothing was charged or paid out in " + month + ".");
        }
    }

    private int save(String method, Map<String, ?> params) {
        int saved = 0;
        for (Paper paper : rpc().list(method, params, Paper.class)) {
            Path file =
                    folder.resolve(paper.number().replaceAll("[^A-Z0-9-]", "_") + (isChinese ? ".zh.html" : ".html"));
            try {
                Files.createDirectories(folder);
                Files.writeString(file, paper.html());
            } catch (IOException e) {
                throw new UserError(ExitCode.FAILED, file + " cannot be written: " + e, e);
            }
            terminal()
                    .result(paper, () -> paper.title() + " of " + paper.total().toPlainString() + ": " + file);
            saved++;
        }
        return saved;
    }
}
