/** Products on the clearing house's metered deliveries: receivables and insurance, with the residual-value put. */
package org.calx.finance.delivery;
