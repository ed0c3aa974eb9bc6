/**
 * The checks that need no model of the product, and so share none of its blind spots. Related customers work together against honest
 * ones, while the operator approves, lists and taxes.
 */
package org.calx.acceptance.simulator.venue.fairness;
