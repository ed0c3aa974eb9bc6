/**
 * The venue's day: when markets open and close, which months are listed, how a date is settled and what expires; by the
 * calendar, or by hand.
 *
 * <p>Invariant: what has been done is read from the venue, never remembered beside it. A step that is due is sent; when the
 * event stream tells that it is done, it is due no more. So any of this may be killed at any place and started again.
 * Deadlines that must hold are the exchange's own: the clock here only says when a step is sent.
 */
package org.calx.operations;
