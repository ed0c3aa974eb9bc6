package org.calx.app.contract;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.contracts.terms.Contract;
import org.calx.contracts.wasm.ModuleRejectedException;
import org.calx.model.InstrumentSpec;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** {@code calx contract check}. */
@Command(name = "check", description = "Check that the exchange would admit a module, or name the rule that it breaks.")
final class CheckCommand implements Callable<Integer> {
    @Parameters(paramLabel = "CONTRACT", description = ContractOptions.CONTRACT)
    private Path path;

    @Mixin
    private ContractOptions options;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        // Admission does not depend on the cap, so a bare module needs none.
        if (Files.isRegularFile(path) && !path.toString().endsWith(".conf") && !options.has("cap")) {
            options.set("cap", Amounts.text(InstrumentSpec.MAX_LOT_VALUE_MICROS));
        }
        ObjectNode answer = JsonMapper.shared().createObjectNode();
        try {
            Contract contract = options.admit(path);
            String digest = contract.terms().module().hex();
            answer.put("admitted", true).put("bytes", contract.code().length).put("sha256", digest);
            System.out.println(json ? answer : "admitted: " + contract.code().length + " bytes, SHA-256 " + digest);
            return ExitCode.OK;
        } catch (ModuleRejectedException e) {
            answer.put("admitted", false).put("reason", e.reason().name()).put("detail", e.getMessage());
            System.out.println(json ? answer : ContractOptions.rejection(e));
            return ExitCode.FAILED;
        }
    }
}
