/** Where notes for the user are printed; any package may use it. */
package grapevine.internal.notes;
