package main

import "go/ast"

// maxAssigned is the most separate values in one assignment. Two allow a swap.
const maxAssigned = 2

// findLongAssignments returns the assignments in which a reader must count places to see which value goes where.
// The results of one call are not separate values.
func findLongAssignments(file *ast.File) []*ast.AssignStmt {
	var long []*ast.AssignStmt
	for node := range ast.Preorder(file) {
		if assignment, ok := node.(*ast.AssignStmt); ok && len(assignment.Rhs) > maxAssigned {
			long = append(long, assignment)
		}
	}
	return long
}
