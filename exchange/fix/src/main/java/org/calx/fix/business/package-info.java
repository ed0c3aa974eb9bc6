/**
 * Application messages, all on the gateway's loop. Execution reports are made from the event stream and the journal alone, so
 * replaying events after a restart produces the reports that the dead process would have sent.
 */
package org.calx.fix.business;
