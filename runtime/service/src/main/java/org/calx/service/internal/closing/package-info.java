/** What keeps an account open at a service. */
package org.calx.service.internal.closing;
