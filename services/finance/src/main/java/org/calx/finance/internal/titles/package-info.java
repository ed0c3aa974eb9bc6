/** The parameters and results of titles that secure firm contracts. */
package org.calx.finance.internal.titles;
