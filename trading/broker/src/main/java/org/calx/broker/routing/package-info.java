/** The strategies and their formulas, as pure functions. Floating point here only sizes orders; it is never money. */
package org.calx.broker.routing;
