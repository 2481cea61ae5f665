/** The names and the revisions in stored files. */
package grapevine.internal.stored;
