/** The demo's tour. Each part of the demo adds its figure, scenes and roles; this package knows none of the parts. */
package org.calx.lab.internal.tour;
