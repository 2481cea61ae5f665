/** Advice on the code of cells: warnings about Java's silent traps, and the Java form of Python habits. */
package grapevine.kernel.internal.advice;
