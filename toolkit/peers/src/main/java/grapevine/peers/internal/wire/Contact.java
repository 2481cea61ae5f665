package grapevine.peers.internal.wire;

import static grapevine.base.Records.require;

import grapevine.base.Quoted;

/**
 * Where a peer listens, and the key with which it proves who it is.
 *
 * @param address a host and a port, such as {@code 127.0.0.1:7001}; null for a site that accepts no connections
 */
public record Contact(String address, String publicKey) {
    private static final String HOST = "([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}])";
    private static final int LAST_PORT = 65_535;

    /** Rejects what is no address or no key. */
    public Contact {
        check(address, publicKey);
    }

    /** The same without making one. */
    public static void check(String address, String publicKey) {
        require(
                address == null || (address.matches(HOST + ":[1-9]\\d{0,4}") && port(address) <= LAST_PORT),
                "a site needs an address with a port, such as 127.0.0.1:7001, got "
                        + (address == null ? null : Quoted.of(address)));
        KeyPair.requirePublic("a site", publicKey);
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    /** The port, or 0 without an address. */
    public int port() {
        return address == null ? 0 : port(address);
    }

    String host() {
        return address.substring(0, address.lastIndexOf(':'));
    }

    /** Whether the address is this machine's own, as far as its text tells. */
    public boolean isLoopback() {
        return address != null && address.matches("(localhost|127(\\.\\d+){3}|\\[::1]):\\d+");
    }
}
