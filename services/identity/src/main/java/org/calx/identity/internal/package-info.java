/** What the identity service shares with Calx's own commands. It may change in any release. */
package org.calx.identity.internal;
