/** What a curious client computes from its messages, and how that is scored against the truth. */
package grapevine.privacy.leakage;
