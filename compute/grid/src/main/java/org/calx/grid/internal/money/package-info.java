/** What is held, paid and billed for a deal, and its tax. */
package org.calx.grid.internal.money;
