/** The demo's supervision on the tour: its figure, and the traders that it catches. */
package org.calx.lab.internal.supervision;
