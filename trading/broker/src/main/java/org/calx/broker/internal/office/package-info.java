/** The staff's roles, proposals and audit log, which are stored beside the journal. */
package org.calx.broker.internal.office;
