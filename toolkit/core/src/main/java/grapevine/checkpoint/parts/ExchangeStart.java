package grapevine.checkpoint.parts;

import grapevine.base.stored.Persistent;

/**
 * How a pairwise exchange began.
 *
 * @param initiator the client whose clock rang
 * @param number how many exchanges began before it
 * @param tried whether its step has this number and time, instead of those of its end
 */
@Persistent("saved runs")
public record ExchangeStart(int initiator, int number, double time, boolean tried) {}
