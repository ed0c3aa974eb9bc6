/** The market as supervision sees it: books with owners, positions and control groups, rebuilt from the audit log alone. */
package org.calx.supervision.market;
