package org.calx.app.contract;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.calx.app.ExitCode;
import org.calx.app.UserError;
import org.calx.contracts.terms.Contract;
import org.calx.contracts.terms.ContractFile;
import org.calx.contracts.wasm.ModuleRejectedException;
import picocli.CommandLine.Option;

/** Options that replace the values of {@code contract.conf}. */
public final class ContractOptions {
    static final String CONTRACT = "A contract folder, a .conf or .wasm file, or the name of an example.";

    private final Map<String, String> overrides = new HashMap<>();

    @Option(names = "--name", paramLabel = "NAME", description = "Middle part of the instrument name.")
    void name(String value) {
        set("name", value);
    }

    @Option(names = "--cap", paramLabel = "AMOUNT", description = "Max payout of a lot.")
    void cap(String value) {
        set("cap", value);
    }

    @Option(
            names = "--fallback",
            paramLabel = "AMOUNT",
            description = "Payout if the module traps or runs out of fuel.")
    void fallback(String value) {
        set("fallback", value);
    }

    @Option(names = "--fuel", paramLabel = "N", description = "Work that the module may do.")
    void fuel(String value) {
        set("fuel", value);
    }

    @Option(names = "--parameters", paramLabel = "A,B", description = "Parameters of the module.")
    void parameters(String value) {
        set("parameters", value);
    }

    @Option(names = "--index", paramLabel = "CODE", description = "Index that it reads.")
    void index(String value) {
        set("index", value);
    }

    @Option(names = "--second-index", paramLabel = "CODE", description = "Second index that it reads.")
    void secondIndex(String value) {
        set("second-index", value);
    }

    @Option(names = "--days", paramLabel = "N", description = "Fixings in the period.")
    void days(String value) {
        set("days", value);
    }

    /** Picocli resets an option by setting it to null. */
    void set(String key, String value) {
        overrides.compute(key, (_, _) -> value);
    }

    /** Reads the contract. @throws UserError if its module is not admitted */
    public Contract read(Path path) {
        try {
            return admit(path);
        } catch (ModuleRejectedException e) {
            throw new UserError(ExitCode.FAILED, rejection(e), e);
        }
    }

    Contract admit(Path path) {
        return ContractFile.read(path, overrides);
    }

    boolean has(String key) {
        return overrides.containsKey(key);
    }

    static String rejection(ModuleRejectedException e) {
        return "rejected (" + e.reason() + "): " + e.getMessage();
    }
}
