// Package notices checks that what is published stays true. It overtakes notices in every procedure that has some, and
// reads them again on every route.
package notices
