/** The demo's compute market. */
package org.calx.lab.grid;
