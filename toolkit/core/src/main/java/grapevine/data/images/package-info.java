/** Turns image files into the numbers that a model takes. Not part of the API. */
package grapevine.data.images;
