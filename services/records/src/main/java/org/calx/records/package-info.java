/**
 * The venue's history, kept for good in SQL.
 *
 * <p>{@link org.calx.records.Recorder} follows the event stream with a view of its own and writes rows in the transaction that moves the
 * cursor, so each event is recorded exactly once. {@link org.calx.records.History} answers queries on connections of its own. A row is the
 * gateway's JSON for the same thing, split into columns by {@link org.calx.records.Table}.
 */
package org.calx.records;
