/** Downloads, unpacks and reads the files of data sets. */
package grapevine.data.io;
