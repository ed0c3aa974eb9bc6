/**
 * Federated learning: providers fit one price model from sums that are added under masks, so that nobody sees another's prices. Masks hide
 * false inputs too, so no benchmark depends on this module.
 */
package org.calx.federation;
