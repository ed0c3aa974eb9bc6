/** The parameters, results and errors of the finance service's methods. Amounts are in the service's currency, and times are venue time. */
package org.calx.finance.api;
