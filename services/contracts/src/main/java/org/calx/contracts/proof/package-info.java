/**
 * Proofs about a payoff: its instructions are executed on symbolic fixings, and an SMT solver searches for fixings that break a property.
 * Nothing here runs in the exchange. A counterexample is reported only after the engine has reproduced it.
 */
package org.calx.contracts.proof;
