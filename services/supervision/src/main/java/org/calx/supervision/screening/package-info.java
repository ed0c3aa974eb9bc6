/** Sanctions screening: the published lists, names in any script, and the reason for each hit. */
package org.calx.supervision.screening;
