/**
 * Admission and execution of payoffs: the integer subset of WebAssembly, with fuel.
 *
 * <p>Invariants: this package is part of the exchange's protocol. What it admits, each result and the fuel used depend on the arguments
 * alone, and must not change for a released protocol version. The work of admission is linear in the module's size.
 */
package org.calx.contracts.wasm;
