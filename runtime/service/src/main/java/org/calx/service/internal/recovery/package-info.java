/** Open items: the differences between a service's store and all that remembers more, until an operator has decided each. */
package org.calx.service.internal.recovery;
