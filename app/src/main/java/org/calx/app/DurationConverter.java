package org.calx.app;

import java.time.Duration;
import org.calx.app.internal.option.PositiveDuration;
import picocli.CommandLine.ITypeConverter;

/** Reads a duration such as {@code 60s}: a whole number above 0 and its unit, {@code ms}, {@code s}, {@code m} or {@code h}. */
public final class DurationConverter implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        return new PositiveDuration().convert(text);
    }
}
