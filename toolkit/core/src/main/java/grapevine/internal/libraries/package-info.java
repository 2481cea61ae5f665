/** Libraries that are fetched at their first use. */
package grapevine.internal.libraries;
