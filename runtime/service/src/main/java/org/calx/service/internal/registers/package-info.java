/** A process's copies of other services' facts, which answer from memory. */
package org.calx.service.internal.registers;
