/** Past business dates, replayed from the audit log: order records, books and backtests. */
package org.calx.supervision.history;
