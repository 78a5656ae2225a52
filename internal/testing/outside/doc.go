// Package outside tests programs in another module that were written against a release of Lockstep.
package outside
