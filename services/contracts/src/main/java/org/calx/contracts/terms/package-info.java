/** A contract as its author has it: a module with its terms in a folder, and the templates and examples to start from. */
package org.calx.contracts.terms;
