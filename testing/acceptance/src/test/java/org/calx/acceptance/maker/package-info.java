/** The market maker against test venues: Calx, a Deribit-style gateway and a FIX exchange. */
package org.calx.acceptance.maker;
