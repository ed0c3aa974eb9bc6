package org.calx.broker.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.calx.broker.client.BrokerException;
import org.calx.broker.client.Instrument;
import org.calx.broker.client.OrderRequest;
import org.calx.broker.evidence.Decision;
import org.calx.broker.money.Amounts;
import org.calx.broker.setup.Setup;
import org.calx.model.Side;

/** Finds other instruments that give an order's exposure for less, if all their lots are shown now. */
final class Substitution {
    private final State state;
    private final Intake intake;
    private final Router router;

    private record Priced(List<Parent> legs, long costMicros) {}

    Substitution(State state, Intake intake, Router router) {
        this.state = state;
        this.intake = intake;
        this.router = router;
    }

    /** Drafts of the orders that should replace this one; empty if it is the cheapest itself. */
    List<Parent> cheaperLegs(Parent parent) {
        Instrument instrument = parent.market.instrument();
        Decision.Alternative direct = router.survey(parent).sweep(parent.lots);
        long bound = direct.lots() == parent.lots
                ? direct.netValueMicros()
                : parent.side.sign() * Amounts.value(instrument, parent.lots, parent.venueLimitMicros());
        Priced best = new Priced(List.of(), state.toBase(instrument.currency(), bound));
        for (Setup.Substitute substitute : parent.market.product.substitutes()) {
            if (!substitute.needsConsent() || parent.parameters.allowed().contains(substitute.name())) {
                Priced priced = price(parent, substitute);
                best = priced != null && priced.costMicros() < best.costMicros() ? priced : best;
            }
        }
        return best.legs();
    }

    /** Null if a leg is not a whole number of lots, is not shown in full, or breaks a limit. */
    private Priced price(Parent parent, Setup.Substitute substitute) {
        List<Parent> legs = new ArrayList<>();
        long cost = 0;
        for (Map.Entry<String, Long> leg : new TreeMap<>(substitute.legMicros()).entrySet()) {
            long lots = Amounts.floor(parent.lots, Math.abs(leg.getValue()), Amounts.MILLION);
            if (lots != Amounts.ceil(parent.lots, Math.abs(leg.getValue()), Amounts.MILLION)) {
                return null;
            }
            Side side = leg.getValue() > 0 ? parent.side : parent.side.opposite();
            Map<String, String> parameters = new TreeMap<>(parent.request.parameters());
            parameters.keySet().retainAll(Set.of("allocate", "time_in_force"));
            Parent draft;
            try {
                String id = parent.clientOrderId + "/" + (legs.size() + 1);
                Intake.checkId(id);
                draft = intake.draft(parent.client, new OrderRequest(id, leg.getKey(), side, lots, 0, "", parameters));
            } catch (BrokerException _) {
                return null;
            }
            Survey survey = router.survey(draft);
            Decision.Alternative sweep = survey.sweep(lots);
            if (sweep.lots() < lots) {
                return null;
            }
            limitToPricedLevels(draft, survey);
            cost += state.toBase(draft.market.instrument().currency(), sweep.netValueMicros());
            legs.add(draft);
        }
        return new Priced(legs, cost);
    }

    /** A leg that misses waits at the price that made it cheaper, and does not chase the market. */
    private void limitToPricedLevels(Parent leg, Survey survey) {
        int sign = leg.side.sign();
        long worst = sign
                * new Selection(state, survey)
                        .choose(leg.lots).stream()
                                .mapToLong(slice ->
                                        sign * slice.listing().conversion.toCommon(slice.venueMicros()))
                                .max()
                                .orElseThrow();
        long tick = leg.market.instrument().tickMicros();
        long marked = sign * worst + Amounts.ceil(worst, leg.charges.markupPpm(), Amounts.MILLION);
        leg.limitMicros = sign * Math.ceilDiv(marked, tick) * tick;
        leg.worstMicros = leg.limitMicros;
    }
}
