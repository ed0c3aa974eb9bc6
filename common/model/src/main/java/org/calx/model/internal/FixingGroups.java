package org.calx.model.internal;

import java.util.List;
import org.calx.model.ProtocolVersion;
import org.calx.model.QuoteGroupLimits;

/** The quote groups that a fixing cancels. A group has one quote on each side, so a maker needs several to show depth. */
public final class FixingGroups {
    private static final List<String> ALL =
            List.of(QuoteGroupLimits.UNTIL_FIXING, "until-fixing-2", "until-fixing-3", "until-fixing-4");
    private static final List<String> FIRST = ALL.subList(0, 1);

    private FixingGroups() {}

    /** Their names at a protocol version. */
    public static List<String> names(int protocolVersion) {
        return protocolVersion >= ProtocolVersion.KEPT_PROMISES.number() ? ALL : FIRST;
    }
}
