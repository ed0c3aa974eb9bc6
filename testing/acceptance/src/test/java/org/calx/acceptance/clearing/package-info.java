/** Busts, liquidation and final settlement, judged by properties of the core and its mirror together. */
package org.calx.acceptance.clearing;
