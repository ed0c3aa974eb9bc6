package org.calx.view.margin;

import java.util.List;
import java.util.Map;
import org.calx.margin.internal.StressLoss;
import org.calx.model.Currency;
import org.calx.model.CurvePrice;
import org.calx.model.ProtocolVersion;
import org.calx.view.AccountView;
import org.calx.view.InstrumentView;
import org.calx.view.PositionView;

/** What an account can withdraw, transfer or have held, by the view. The exchange decides. */
public final class Withdrawable {
    private Withdrawable() {}

    /** The cash that is due and that neither margin, stress margin, a price review nor an open default retains; never negative. */
    public static long micros(AccountView account, Currency currency) {
        return micros(account, currency, requiredMicros(account, currency));
    }

    /** {@link AccountMargin#requiredMicros} of the account as it is, which needs no scan. */
    public static long requiredMicros(AccountView account, Currency currency) {
        return Math.max(account.requirementMicros(currency), stressMicros(account, currency));
    }

    /** The initial margin of one position if the account had no other and no orders; 0 while its risk is unknown. */
    public static long aloneInitialMicros(AccountView account, InstrumentView instrument) {
        Hypothesis alone = new Hypothesis(
                false, Map.of(instrument, account.position(instrument).lots()), List.of());
        try {
            long stressMicros =
                    new AccountMargin(account, null, alone, 0).stress().micros(instrument);
            return Math.max(AccountMargin.aloneMicros(account, instrument), stressMicros);
        } catch (UnknownRiskException | ArithmeticException _) {
            return 0;
        }
    }

    /** The withdrawable cash where the larger of margin and stress margin is known. */
    public static long micros(AccountView account, Currency currency, long requiredMicros) {
        long dueMicros = account.balanceMicros(currency) - account.deferred().heldMicros(currency);
        long spareMicros = account.coverMicros(currency) - requiredMicros - reviewMicros(account, currency);
        return Math.max(
                0,
                Math.min(Math.min(dueMicros, account.equityMicros(currency)), spareMicros)
                        - account.unpaidGainsMicros(currency));
    }

    /** The stress margin of the account's positions and working orders; 0 while a risk array is missing. */
    public static long stressMicros(AccountView account, Currency currency) {
        try {
            // Stress margin gives no credit between products, so the listings are not needed.
            return new AccountMargin(account, null, Hypothesis.NOTHING, ProtocolVersion.THIN_VENUE.number())
                    .stressMicros(currency);
        } catch (UnknownRiskException _) {
            return 0;
        }
    }

    private static long reviewMicros(AccountView account, Currency currency) {
        long sum = 0;
        for (PositionView position : account.positions()) {
            InstrumentView instrument = position.instrument();
            CurvePrice mark = instrument.curveMark();
            if (mark != null && instrument.product.spec.currency() == currency) {
                long unitMicros = mark.reviewLossMicros(Long.signum(position.lots()), instrument.valuationMicros());
                sum = StressLoss.plus(sum, StressLoss.times(Math.abs(position.units()), unitMicros));
            }
        }
        return sum;
    }
}
