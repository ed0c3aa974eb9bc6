/** Payoffs at a venue: their listing, and the service that marks them and shows them to members. */
package org.calx.contracts.service;
