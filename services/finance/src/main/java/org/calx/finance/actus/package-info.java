/** Cash flow schedules of loans by the ACTUS standard: PAM, LAM, NAM, ANN and LAX. Amounts are unrounded decimals. */
package org.calx.finance.actus;
