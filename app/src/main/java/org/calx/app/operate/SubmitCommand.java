package org.calx.app.operate;

import java.util.Map;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.app.operate.OperatorOptions.Reply;
import org.calx.model.Currency;
import org.calx.model.OperatorCommand;
import org.calx.venue.CommandJson;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code calx operate submit}: the commands that are too rare for options of their own, and all others. */
@Command(name = "submit", description = "Submit any privileged command of the core, with its values as JSON.")
final class SubmitCommand implements Callable<Integer> {
    @Mixin
    private OperatorOptions venue;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "COMMAND",
            description = "The command. Without it, all commands are listed.")
    private String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "JSON",
            description = "The command's values. Without them, its fields are listed.")
    private String values;

    @Override
    public Integer call() {
        if (values == null) {
            System.out.println(
                    name != null
                            ? CommandJson.form(name)
                            : String.join("\n", CommandJson.types().keySet()));
            return ExitCode.OK;
        }
        OperatorCommand command = CommandJson.read(name, values);
        warnOfFractions(command);
        return venue.run(
                operator -> OperatorOptions.submit(operator, command, new Reply(name + " done", Map.of("done", 1))));
    }

    private static void warnOfFractions(OperatorCommand command) {
        String field = "amountMicros";
        switch (command) {
            case OperatorCommand.Withdraw c -> OptionNumbers.bankMicros(field, c.currency(), c.amountMicros());
            case OperatorCommand.Deposit c -> OptionNumbers.bankMicros(field, c.currency(), c.amountMicros());
            case OperatorCommand.SetHouseCapital(Currency currency, long micros) ->
                OptionNumbers.bankMicros(field, currency, micros);
            default -> {}
        }
    }
}
