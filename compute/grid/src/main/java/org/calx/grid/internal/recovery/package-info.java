/** What the service and its operators do after an outage or a loss of data. */
package org.calx.grid.internal.recovery;
