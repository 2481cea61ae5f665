/** Keeps the values of variables while cells are edited, and tracks what each was computed from. */
package grapevine.kernel.internal.values;
