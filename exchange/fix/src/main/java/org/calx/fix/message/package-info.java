/** FIX versions, dictionaries, and the reading and writing of messages. No state. */
package org.calx.fix.message;
