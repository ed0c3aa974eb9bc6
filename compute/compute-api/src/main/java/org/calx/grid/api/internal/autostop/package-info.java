/** The messages by which autostop waits for running work. Internal: not a supported API. */
package org.calx.grid.api.internal.autostop;
