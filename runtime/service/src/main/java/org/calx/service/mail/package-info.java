/** Plain-text e-mail through the venue's SMTP relay. */
package org.calx.service.mail;
