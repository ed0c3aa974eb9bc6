/** Where and how a service reads the log, and the gaps in its history. */
package org.calx.service.internal.history;
