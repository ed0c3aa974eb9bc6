/** What proves best execution: each routing decision, and the costs of what came of it. */
package org.calx.broker.evidence;
