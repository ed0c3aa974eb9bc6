/** A customer's hedge book: its entries, their daily value and risk, and the monthly report. */
package org.calx.analytics.internal.book;
