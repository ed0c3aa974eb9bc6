/**
 * The compute market as a service. Providers' agents register machines and report their use; buyers rent them and run jobs. Matching and
 * metering happen here, and the exchange only holds and pays the money.
 *
 * <p>Start at {@code internal.service.GridService}, which builds the parts, or at {@code internal.methods.GridMethods}.
 */
package org.calx.grid;
