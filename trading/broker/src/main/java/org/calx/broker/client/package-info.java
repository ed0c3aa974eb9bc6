/**
 * What every client protocol needs from the broker. Instruments and lots are the broker's own, and prices and amounts
 * are in millionths of the instrument's currency.
 */
package org.calx.broker.client;
