/** Names of files, and the order in which named clients are numbered. Not part of the API. */
package grapevine.internal.names;
