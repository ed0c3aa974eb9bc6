/** The subcommands of {@code calx compute} that study traces and fault logs, without a venue. */
package org.calx.app.fleet;
