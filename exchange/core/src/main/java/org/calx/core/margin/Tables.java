package org.calx.core.margin;

import org.calx.core.position.Positions;
import org.calx.core.reference.Accounts;
import org.calx.core.reference.Instruments;
import org.calx.core.reference.Products;

/** Everything that a revaluation looks at or changes. */
record Tables(
        Products products,
        Instruments instruments,
        Accounts accounts,
        Positions positions,
        MarginTable margins,
        AccountTotals totals,
        Credits credits,
        ContractRates rates,
        Contributions contributions,
        QuoteSums quotes,
        WorkingOrders workingOrders) {}
