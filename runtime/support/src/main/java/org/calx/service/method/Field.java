package org.calx.service.method;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes one component of a parameter, result or message record. On the wire its name is in snake case. It is required unless its
 * type is {@link java.util.Optional} or it has a {@link #byDefault default}.
 *
 * @see Schemas the types that a component may have
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Field {

    /** What it means, as a sentence. */
    String value();

    /** Its unit, such as {@code lots}. Published as {@code x-unit}. */
    String unit() default "";

    /** The smallest value of a number, or the smallest length of a string or list. */
    long min() default Long.MIN_VALUE;

    /** The largest value of a number, or the largest length of a string or list. */
    long max() default Long.MAX_VALUE;

    /** The values that a string may have, where an enum does not fit. */
    String[] values() default {};

    /** The value of a parameter that is left out, written as in a query string. */
    String byDefault() default "";

    /** Whether a result may hold {@code null} here. */
    boolean nullable() default false;

    /**
     * The access that a ticket, token or link in a service's result confers. A caller without it gets no such field, or an empty string if
     * the field is required.
     */
    Access needs() default Access.PUBLIC;
}
