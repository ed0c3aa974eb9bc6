package org.calx.lab.run;

import org.calx.lab.demo.DemoRoster;

/** The contracts service in the demo. It marks the payoff that the demo lists, and two of the demo's programs trade it. */
public final class DemoContracts implements DemoService {

    @Override
    public String name() {
        return "contracts";
    }

    @Override
    public int senderId() {
        return DemoRoster.CONTRACTS_SENDER;
    }
}
