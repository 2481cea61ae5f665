/** Changes to files that other programs may have open. Not part of the API. */
package grapevine.internal.files;
