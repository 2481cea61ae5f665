/** Measurements that follow from others: derived metrics, and those on a sample of the test set. */
package grapevine.core.evaluation;
