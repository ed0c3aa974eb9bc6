/**
 * Physical delivery: GPU-hours against payment, hour by hour.
 *
 * <p>The house's escrow account holds exactly what the deliveries hold. No hour is delivered that is not prepaid. Every hour of a delivery that
 * has ended was delivered or settled in cash.
 */
package org.calx.core.delivery;
