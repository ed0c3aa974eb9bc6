package org.calx.contracts.wasm;

/**
 * A validated function.
 *
 * @param wideLocals for each parameter and local, whether it is an i64
 * @param results 0 or 1
 * @param maxStack the most operands that it ever has on the stack
 */
public record Function(int parameters, boolean[] wideLocals, int results, int maxStack, Instruction[] code) {}
