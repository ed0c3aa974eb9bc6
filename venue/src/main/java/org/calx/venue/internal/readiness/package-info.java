/** What a venue lacks before it takes real money, and the link with which its owner becomes its first operator. */
package org.calx.venue.internal.readiness;
