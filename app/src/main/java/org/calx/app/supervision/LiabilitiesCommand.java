package org.calx.app.supervision;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.calx.app.CsvTable;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.service.method.ApiJson;
import org.calx.supervision.solvency.Liabilities;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/** {@code calx audit liabilities}. */
@Command(
        name = "liabilities",
        description = "Prove in zero knowledge that assets cover customers' balances. Unaudited.")
final class LiabilitiesCommand {
    @Command(name = "prove", description = "Write the public proof.json, and a private slip for each customer.")
    void prove(
            @Option(
                            names = "--balances",
                            required = true,
                            paramLabel = "FILE",
                            description = "CSV with account and balance, in one currency.")
                    Path file,
            @Option(
                            names = "--assets",
                            required = true,
                            paramLabel = "AMOUNT",
                            description = "The assets that are declared.")
                    BigDecimal assets,
            @Option(
                            names = "--label",
                            required = true,
                            paramLabel = "TEXT",
                            description = "The currency, and the date or checkpoint.")
                    String label,
            @Option(names = "--out", required = true, paramLabel = "DIR", description = "A new folder.") Path folder)
            throws IOException {
        CsvTable table = CsvTable.read(file);
        table.requireColumns(List.of("account", "balance"));
        Map<String, Long> balances = new LinkedHashMap<>();
        for (int row = 0; row < table.size(); row++) {
            String account = table.text(row, "account");
            if (!account.matches("[\\w-]{1,64}")
                    || balances.put(account, micros(table.decimal(row, "balance"), RoundingMode.CEILING)) != null) {
                throw table.refuseRow(
                        row, "each account must appear once, and be up to 64 letters, digits, '-' and '_'");
            }
        }
        if (Files.exists(folder.resolve("proof.json"))) {
            throw new UserError(ExitCode.CONFLICT, folder + " has a proof already");
        }
        List<Liabilities.Slip> slips = new ArrayList<>();
        Liabilities proof = Output.checked(
                () -> Liabilities.prove(label, micros(assets, RoundingMode.FLOOR), balances, slips::add));
        Path slipFolder = Files.createDirectories(
                Files.createDirectories(folder).resolve("slips"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        slips.forEach(slip -> ApiJson.MAPPER.writeValue(slipFolder.resolve(slip.account() + ".json"), slip));
        ApiJson.MAPPER.writeValue(folder.resolve("proof.json"), proof);
        Output.json(Map.of("root", proof.root()));
    }

    @Command(name = "verify", description = "Verify the public proof, a customer's slip, or both.")
    void verify(
            @Option(names = "--proof", paramLabel = "FILE", description = "The public proof.") Path proofFile,
            @Option(names = "--slip", paramLabel = "FILE", description = "A customer's slip.") Path slipFile)
            throws IOException {
        if (proofFile == null && slipFile == null) {
            throw new UserError(ExitCode.USAGE, "give --proof, --slip or both");
        }
        Liabilities proof = read(proofFile, Liabilities.class);
        Liabilities.Slip slip = read(slipFile, Liabilities.Slip.class);
        if (slip != null
                && (!Output.checked(slip::verifies) || proof != null && !Arrays.equals(slip.root(), proof.root()))) {
            throw new UserError(ExitCode.FAILED, "the balance in " + slipFile + " is not included");
        } else if (proof != null && !Output.checked(proof::verifies)) {
            throw new UserError(ExitCode.FAILED, proofFile + " does not prove that the assets cover the balances");
        }
        Map<String, Object> result =
                new TreeMap<>(Map.of("verified", true, "root", proof == null ? slip.root() : proof.root()));
        result.putAll(
                proof == null
                        ? Map.of()
                        : Map.of("label", proof.label(), "assets", BigDecimal.valueOf(proof.assetsMicros(), 6)));
        result.putAll(
                slip == null
                        ? Map.of()
                        : Map.of("account", slip.account(), "balance", BigDecimal.valueOf(slip.balanceMicros(), 6)));
        Output.json(result);
    }

    private static <T> T read(Path file, Class<T> type) throws IOException {
        try (InputStream in = file == null ? null : Files.newInputStream(file)) {
            return in == null
                    ? null
                    : ApiJson.MAPPER
                            .readerFor(type)
                            .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                            .readValue(in);
        } catch (JacksonException e) {
            throw new UserError(ExitCode.USAGE, file + " is not such a file: " + e.getOriginalMessage(), e);
        }
    }

    private static long micros(BigDecimal amount, RoundingMode rounding) {
        if (amount.precision() - amount.scale() > 12 || amount.scale() > 30) {
            throw new UserError(ExitCode.USAGE, "an amount may have 12 digits before the point: " + amount);
        }
        return amount.movePointRight(6).setScale(0, rounding).longValueExact();
    }
}
