package org.calx.app.operate;

import java.math.BigDecimal;
import java.util.List;
import org.calx.model.Segregation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code calx operate member}: who stands for which account. */
@Command(name = "member", description = "Assign accounts to clearing members.")
final class MemberCommand {

    @Command(
            name = "assign",
            description = "Assign an account to a clearing member, or port a client to another clearing member.")
    int assign(
            @Mixin ClearingOptions venue,
            @Option(names = "--account", required = true, paramLabel = "N", description = "The account.") int account,
            @Option(
                            names = "--member",
                            required = true,
                            paramLabel = "N",
                            description = "The clearing member's settlement account.")
                    int member,
            @Option(
                            names = "--as",
                            required = true,
                            paramLabel = "KIND",
                            description = "Account type: HOUSE, INDIVIDUAL, GROSS_OMNIBUS or NET_OMNIBUS.")
                    Segregation as,
            @Option(
                            names = "--daily-fees",
                            defaultValue = "0",
                            paramLabel = "AMOUNT",
                            description = "Max fees that the clearing member may collect per day (default: 0).")
                    BigDecimal dailyFees) {
        long micros = OptionNumbers.micros("--daily-fees", dailyFees);
        return venue.send("account " + account, "accounts assigned", operator -> operator.client()
                .assignAccount(account, member, as, micros));
    }

    @Command(name = "list", description = "List the accounts that have a clearing member.")
    int list(@Mixin ClearingOptions venue) {
        return venue.print(operator ->
                List.copyOf(operator.venue().obligations().assignments().values()));
    }
}
