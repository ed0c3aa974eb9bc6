/**
 * The stored documents, parts of documents and registers that are not API. With {@code org.calx.grid.state} they are
 * the state of the service.
 */
package org.calx.grid.internal.state;
