// Package authtests has the tests of server/auth that need a server. Beside that package, they would make Go compile
// all handlers a second time.
package authtests
