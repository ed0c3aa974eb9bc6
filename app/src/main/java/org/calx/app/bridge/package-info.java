/** The command {@code calx bridge}. */
package org.calx.app.bridge;
