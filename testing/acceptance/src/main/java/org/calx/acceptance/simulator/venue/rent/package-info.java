/**
 * Recomputes every amount in the compute market's journals. Each rule derives what a commit must pay or hold from the deals before and
 * after it, so a missing or doubled entry shows like a wrong one. The rules read the documents' fields, and call none of their arithmetic.
 */
package org.calx.acceptance.simulator.venue.rent;
