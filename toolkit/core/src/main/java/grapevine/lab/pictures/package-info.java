/** What a picture says about the runs that it shows, so that they can be repeated. */
package grapevine.lab.pictures;
