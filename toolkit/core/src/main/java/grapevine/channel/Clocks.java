package grapevine.channel;

import grapevine.base.stored.Added;
import grapevine.graph.LinkRates;

/**
 * Poisson clocks that wake pairs of clients: the time from one ring to the next is exponentially distributed.
 *
 * <p>Two clients that exchange also compute, unless {@link #computing} gives each client a second clock for that:
 *
 * <pre>{@code
 * experiment.timing(t -> t.clocks(Clocks.edges(0.5).computing(1)))
 * }</pre>
 *
 * @param on whether each client or each edge has a clock
 * @param rate expected rings per clock and unit of virtual time, > 0
 * @param computing expected gradient steps per client and unit of virtual time, >= 0; 0: clients compute at each
 *     exchange
 * @param links each edge's factor on the rate, or null if all ring equally often
 */
public record Clocks(On on, double rate, double computing, @Added LinkRates links) {

    public enum On {
        /** Each client, which picks one of its neighbours uniformly when its clock rings. */
        CLIENTS,
        /** Each edge, whose two clients exchange when it rings. */
        EDGES
    }

    public Clocks {
        if (on == null) throw new IllegalArgumentException("new Clocks(on, rate) needs a value, got null");
        if (!(rate > 0 && Double.isFinite(rate)))
            throw new IllegalArgumentException("Clocks." + (on == On.CLIENTS ? "clients" : "edges")
                    + "(rate) needs a finite rate > 0, got " + rate);
        if (!(computing >= 0 && Double.isFinite(computing)))
            throw new IllegalArgumentException("computing(rate) needs a finite rate >= 0, got " + computing);
        if (links != null && on != On.EDGES)
            throw new IllegalArgumentException(
                    "LinkRates needs clocks on the edges, got them on the clients; call Clocks.edges(rates)");
    }

    /** A clock per client. */
    public static Clocks clients(double rate) {
        return new Clocks(On.CLIENTS, rate, 0, null);
    }

    /** A clock per edge. */
    public static Clocks edges(double rate) {
        return new Clocks(On.EDGES, rate, 0, null);
    }

    /** A clock per edge, each with its own rate. The experiment needs the graph of these rates. */
    public static Clocks edges(LinkRates rates) {
        if (rates == null) throw new IllegalArgumentException("Clocks.edges(rates) needs rates, got null");
        return new Clocks(On.EDGES, 1, 0, rates);
    }

    /** Each client computes when its own second clock rings, and exchanges involve no computation. */
    public Clocks computing(double perClient) {
        return new Clocks(on, rate, perClient, links);
    }

    /** The rate of the clock of this client, or of this edge among the graph's {@code pairs()}. */
    public double rateOf(int clock) {
        return links == null ? rate : rate * links.rates().get(clock);
    }

    /** The call that creates the clocks. */
    @Override
    public String toString() {
        String exchanges = "Clocks." + (on == On.CLIENTS ? "clients" : "edges") + "("
                + (links == null ? rate : links.times(rate)) + ")";
        return computing > 0 ? exchanges + ".computing(" + computing + ")" : exchanges;
    }
}
