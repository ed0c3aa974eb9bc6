package org.calx.app.risk;

import java.util.List;
import java.util.concurrent.Callable;
import org.calx.app.ExitCode;
import org.calx.risk.fund.DefaultFund;
import org.calx.risk.stress.GroupBook;
import org.calx.risk.stress.StressTest;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code calx fund}. */
@Command(name = "fund", description = "Size the default fund by stress test, and allocate each group's contribution.")
public final class FundCommand implements Callable<Integer> {
    @ArgGroup(exclusive = true, multiplicity = "1")
    private PositionSource source;

    @Mixin
    private FundSizing sizing = new FundSizing();

    @Override
    public Integer call() {
        FundSizing.Sized sized = sizing.size(source);
        StressTest.Result worst = sized.worst();
        DefaultFund fund = sized.fund();
        StressInputs inputs = sizing.inputs;
        List<GroupBook> books = inputs.books();
        ObjectNode root = JsonOutput.object();
        root.put("scenario", worst.scenario().name());
        JsonOutput.put(root, "largestUncovered", worst.uncovered());
        root.put("size", FundSizing.money(fund.sizeMinor()));
        inputs.putCloseOut(root);
        ArrayNode contributions = root.putArray("contributions");
        for (int group = 0; group < books.size(); group++) {
            ObjectNode one =
                    contributions.addObject().put("group", books.get(group).group());
            inputs.accountId(books.get(group).group()).ifPresent(id -> one.put("accountId", id));
            one.put("contribution", FundSizing.money(fund.contributionsMinor().get(group)));
        }
        JsonOutput.write(root, null);
        return ExitCode.OK;
    }
}
