package org.calx.index.internal.power;

import java.util.Map;
import java.util.Optional;
import org.calx.table.internal.ColumnMap;

/**
 * What a user declares of power price files.
 *
 * @param market whose prices count; empty to read those of any
 * @param unit of files that state none
 * @param stampsAreEnds whether a row's only time stamp is the end of its period; empty to infer it
 * @param columns the files' name for each expected column
 * @param sheet of workbooks; empty for the only one
 */
public record PowerSource(
        Optional<PowerMarket> market,
        PowerUnit unit,
        Optional<Boolean> stampsAreEnds,
        Map<String, String> columns,
        String sheet) {
    /** The source of a zone that declares none. */
    public static final PowerSource DEFAULT =
            new PowerSource(Optional.of(PowerMarket.DAY_AHEAD), PowerUnit.MWH, Optional.empty(), Map.of(), "");

    /** A source with the running command's columns and sheet. */
    public static PowerSource ofCommand(Optional<PowerMarket> market, PowerUnit unit, Optional<Boolean> stampsAreEnds) {
        return new PowerSource(
                market,
                unit,
                stampsAreEnds,
                ColumnMap.current().names(),
                ColumnMap.current().sheet());
    }
}
