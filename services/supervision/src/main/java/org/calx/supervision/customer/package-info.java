/** Rules about customers, as plain functions: applications, identifiers, and unusual payments and sign-ins. */
package org.calx.supervision.customer;
