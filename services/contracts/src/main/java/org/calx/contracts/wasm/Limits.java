package org.calx.contracts.wasm;

import org.calx.model.PayoffTerms;

/** The limits of a payoff's module, and where its inputs lie in memory. */
public final class Limits {
    public static final int MEMORY_BYTES = 65_536;
    public static final int MAX_CALL_DEPTH = 32;

    /** The last 2 KiB of memory hold the inputs, so static data must end before it. */
    public static final int PARAMETERS_ADDRESS = MEMORY_BYTES - 2_048;

    public static final int FIXINGS_ADDRESS = PARAMETERS_ADDRESS + PayoffTerms.PARAMETERS * Long.BYTES;
    public static final int SECOND_FIXINGS_ADDRESS = FIXINGS_ADDRESS + PayoffTerms.MAX_DAYS * Long.BYTES;

    /** Of one function, with its parameters. */
    static final int MAX_LOCALS = 64;

    static final int MAX_OPERANDS = 128;
    static final int MAX_NESTING = 128;

    /** Of functions, types, globals, exports and data segments, each. */
    static final int MAX_DEFINITIONS = 256;

    private Limits() {}
}
