package org.calx.grid.internal.state;

import java.util.Optional;
import org.calx.grid.state.Settings;
import org.calx.service.ServiceRuntime;
import org.calx.view.ProductView;

/** Reads the venue's prices of GPU models. */
public record Curves(ServiceRuntime runtime, Settings settings, GridClock clock) {
    /** A model's curve now, with its present slope. */
    public ModelCurve of(String model) {
        return of(model, decayPpm(model));
    }

    /** A model's curve now, with the slope that {@link #decayPpm} gave when a deal was agreed. */
    public ModelCurve of(String model, long decayPpm) {
        return new ModelCurve(this, model, decayPpm);
    }

    /** The present yearly fall of a model's curve in millionths; negative for a rise. */
    public long decayPpm(String model) {
        return product(model)
                .flatMap(runtime.underlyings()::slope)
                .map(slope -> Math.round(slope.yearlyDecay() * ModelCurve.PPM))
                .orElse(0L);
    }

    /** The product that prices a model. */
    public Optional<ProductView> product(String model) {
        return runtime.underlyings().product(runtime.venue().listings(), model, settings.currency());
    }
}
