/** The demo's broker on the tour: its second venue, the page's relay and the scene of a split order. */
package org.calx.lab.internal.broker;
