package org.calx.sdk.api.contracts;

import java.util.List;
import org.calx.sdk.Request;
import tools.jackson.core.type.TypeReference;

/** Generated requests: contracts. */
public final class ContractsApi {
    private ContractsApi() {}

    /** Lists the programmable payoffs that have not expired. */
    public static Request<List<Payoff>> getPayoffs() {
        return Request.of("public/contracts.get_payoffs", new TypeReference<List<Payoff>>() {});
    }

    /** Returns what a payoff pays at each level of its index. */
    public static Request<Chart> getChart(String instrumentName) {
        return Request.of("public/contracts.get_chart", Chart.class).with("instrument_name", instrumentName);
    }

    /** Returns the code of a listed or proposed payoff. */
    public static Request<Code> getModule(String module) {
        return Request.of("public/contracts.get_module", Code.class).with("module", module);
    }

    /** Returns the governance rules and the pending changes. */
    public static Request<GovernanceReport> getGovernance() {
        return Request.of("public/contracts.get_governance", GovernanceReport.class);
    }
}
