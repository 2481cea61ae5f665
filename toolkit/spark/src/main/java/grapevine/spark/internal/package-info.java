/** What Spark loads by name. */
package grapevine.spark.internal;
