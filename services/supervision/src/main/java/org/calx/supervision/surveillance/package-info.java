/** Detection of market abuse as a plain function of the audit log: no clock, no store, and the same alerts on every replay. */
package org.calx.supervision.surveillance;
