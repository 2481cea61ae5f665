/** The messages with which shipped algorithms pass on what they have received. */
package grapevine.core.relay;
