package org.calx.operations.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.calx.app.config.ConfigFile;
import org.calx.model.Currency;
import org.calx.support.AtomicFile;
import org.calx.support.Money;

/**
 * What the books leave for the end of day in the folder of bank statements.
 *
 * @param explainedMicros what the banks hold beyond the exchange's ledger: interest, less charges and sweeps
 * @param limitMicros the largest difference that may stay unexplained; the books report it as a problem
 */
public record BookItems(Map<Currency, Long> explainedMicros, long limitMicros) {
    private static final String FILE = "book-items.conf";
    private static final String LIMIT = "limit";
    private static final int MICRO_DIGITS = 6;
    private static final long MAX_MICROS = 100_000_000_000L * Currency.MICROS;

    /**
     * All zero if no books read this folder.
     *
     * @throws org.calx.app.UserError if the file is damaged
     */
    public static BookItems read(Path folder) {
        if (!Files.exists(folder.resolve(FILE))) {
            return new BookItems(Map.of(), 0);
        }
        ConfigFile file = ConfigFile.readWithAnyKeys(folder.resolve(FILE));
        Map<Currency, Long> micros = new EnumMap<>(Currency.class);
        for (Currency currency : Currency.values()) {
            micros.put(currency, file.decimal(currency.name(), MICRO_DIGITS, -MAX_MICROS, MAX_MICROS));
        }
        return new BookItems(micros, file.decimal(LIMIT, MICRO_DIGITS, 0, MAX_MICROS));
    }

    /** Replaces the file in one step. */
    public void write(Path folder) throws IOException {
        StringBuilder text = new StringBuilder(line(LIMIT, limitMicros));
        explainedMicros.forEach((currency, micros) -> text.append(line(currency.name(), micros)));
        AtomicFile.write(folder.resolve(FILE), text.toString(), AtomicFile.Sync.CONTENT);
    }

    private static String line(String key, long micros) {
        return key + " = \"" + new Money(micros) + "\"\n";
    }
}
