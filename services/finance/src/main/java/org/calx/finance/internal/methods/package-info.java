/** The declarations of the service's methods, with their examples. */
package org.calx.finance.internal.methods;
