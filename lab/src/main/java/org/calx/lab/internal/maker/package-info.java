/** The demo's option maker on the tour: its figure and the scene of informed orders. */
package org.calx.lab.internal.maker;
