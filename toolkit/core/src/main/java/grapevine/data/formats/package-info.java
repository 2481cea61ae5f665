/** Readers of NumPy, LEAF and LIBSVM files, image folders and lists of indices. Not part of the API. */
package grapevine.data.formats;
