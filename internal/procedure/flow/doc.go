// Package flow implements procedures defined as data (事项定义): the format of their form, stages and order, their
// compilation into a procedure, and the walk of a case through their lines. One workflow interprets all of them.
//
// Begin with [Definition], [Publish] and [Walk]. The packages below this one read a definition from a file (yamlfile),
// check it before it is published (checker), hold the templates (library), and move a running case to another version
// (migration). This package imports none of them.
package flow
