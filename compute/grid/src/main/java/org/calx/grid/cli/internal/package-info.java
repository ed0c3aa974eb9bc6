/** Commands that are not Java API. */
package org.calx.grid.cli.internal;
