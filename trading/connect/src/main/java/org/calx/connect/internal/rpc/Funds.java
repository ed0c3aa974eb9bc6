package org.calx.connect.internal.rpc;

import tools.jackson.databind.JsonNode;

/** The summary of an account in one currency. */
public record Funds(JsonNode row) implements Row {
    /** As the venue counts it: Deribit's includes the value of options, and a gateway's does not. */
    public long equityMicros() {
        return micros("equity");
    }

    /** With the value of options, and without collateral in other currencies where the venue tells them apart. */
    public long valueMicros(boolean isCalx) {
        long optionsMicros = micros("options_value");
        return row.path("equity").isNumber()
                ? equityMicros() + (isCalx ? optionsMicros : 0)
                : marginBalanceMicros() + optionsMicros;
    }

    public long marginBalanceMicros() {
        return micros("margin_balance");
    }

    /** The margin that a maker's limits watch. At a gateway it is the level of a call, as on the venue's own stream. */
    public long marginMicros(boolean isCalx) {
        return micros(isCalx ? "maintenance_margin" : "initial_margin");
    }

    public long availableMicros() {
        return micros("available_funds");
    }
}
