// Package lettertags is an analyzer that demands names for the confidence tags of legal sources: rules.Default, and not
// "D".
package lettertags

import (
	"go/ast"

	"golang.org/x/tools/go/analysis"

	"gongzhi/tools/module"
)

const confidence = "gongzhi/rules.Confidence"

// Analyzer reports a letter that is used as a rules.Confidence outside package rules, which declares the constants.
// The empty tag may be written as "". Tests are exempt, since they also try unknown tags.
var Analyzer = &analysis.Analyzer{
	Name: "lettertags",
	Doc:  "reports confidence tags that are written as letters",
	Run:  run,
}

func run(pass *analysis.Pass) (any, error) {
	folder, ours := module.Rel(pass)
	if !ours || folder == "rules" {
		return nil, nil
	}

	for _, file := range module.Product(pass) {
		for node := range ast.Preorder(file) {
			literal, isLiteral := node.(*ast.BasicLit)
			if !isLiteral || literal.Value == `""` {
				continue
			}
			if t := pass.TypesInfo.TypeOf(literal); t != nil && t.String() == confidence {
				pass.Reportf(
					literal.Pos(),
					"the tag %s is a letter: use a constant such as rules.Default",
					literal.Value,
				)
			}
		}
	}
	return nil, nil
}
