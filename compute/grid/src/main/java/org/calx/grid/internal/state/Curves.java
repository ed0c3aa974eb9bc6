package org.calx.grid.internal.state;

import java.util.Optional;
import org.calx.grid.state.Settings;
import org.calx.service.ServiceRuntime;
import org.calx.view.ProductView;

/** Reads the venue's prices of GPU models. */
public record Curves(ServiceRuntime runtime, Settings settings, GridClock clock) {
    /** A model's curve now, with its stated slope. */
    public ModelCurve of(String model) {
        return of(model, decayPpm(model));
    }

    /** A model's curve now, with the slope that {@link #decayPpm} gave when a deal was agreed. */
    public ModelCurve of(String model, long decayPpm) {
        return new ModelCurve(this, model, decayPpm);
    }

    /** The model's stated yearly decay in millionths; 0 for none. */
    public long decayPpm(String model) {
        return product(model)
                .flatMap(product -> runtime.underlyings().yearlyDecay(product.spec))
                .map(decay -> Math.round(decay * ModelCurve.PPM))
                .orElse(0L);
    }

    /** The product that prices a model. */
    public Optional<ProductView> product(String model) {
        return runtime.underlyings().product(runtime.venue().listings(), model, settings.currency());
    }
}
