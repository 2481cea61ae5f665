/** Changes to files that other programs may have open, and the cache's folder. Not part of the API. */
package grapevine.internal.files;
