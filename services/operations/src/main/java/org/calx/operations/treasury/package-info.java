/**
 * The clearing house's own liquidity: it pays withdrawals by several bank routes, and draws committed lines when reachable cash falls short.
 *
 * <p>A payment has at most one instruction that a bank could still execute. Silence never counts as failure.
 */
package org.calx.operations.treasury;
