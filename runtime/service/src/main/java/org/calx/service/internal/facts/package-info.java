/** The contract between the venue's processes: the facts that one service answers for the others, and their client. */
package org.calx.service.internal.facts;
