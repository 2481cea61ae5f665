package grapevine.kernel.internal.advice;

/** A part of some code that compiles but hardly does what was meant, with what it does and what to write instead. */
public record Warning(int start, int end, String message, String remedy) {}
