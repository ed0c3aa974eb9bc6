/** The finance service in the demo, with a simulated lender and borrower. */
package org.calx.lab.finance;
