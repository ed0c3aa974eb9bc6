/**
 * What the venue's bank says of its money, and what the exchange's books make of it ({@code docs/rulebook/payments.md}). Statements are read
 * whole and add up before anything is matched; amounts are micros.
 */
package org.calx.app.bank;
