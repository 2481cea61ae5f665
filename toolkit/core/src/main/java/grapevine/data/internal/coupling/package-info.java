/** What the steps between a file and the clients' examples declare for differential privacy. */
package grapevine.data.internal.coupling;
