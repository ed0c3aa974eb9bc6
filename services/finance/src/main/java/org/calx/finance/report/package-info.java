/** The calculators' results as text, JSON and HTML. */
package org.calx.finance.report;
