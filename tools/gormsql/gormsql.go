// Package gormsql is an analyzer that prevents SQL injection through GORM. GORM binds the arguments of placeholders,
// but copies the text of a condition, an order or a column into the query unchanged, so that text must be constant.
package gormsql

import (
	"go/ast"
	"go/types"

	"golang.org/x/tools/go/analysis"

	"gongzhi/tools/module"
)

// sqlAt names the methods of *gorm.DB that take SQL text and the position of its argument.
var sqlAt = map[string]int{
	"Where": 0, "Or": 0, "Not": 0, "Having": 0, "Order": 0, "Group": 0, "Select": 0, "Distinct": 0, "Joins": 0,
	"InnerJoins": 0, "Table": 0, "Raw": 0, "Exec": 0, "Pluck": 0, "Update": 0, "UpdateColumn": 0,
	"First": 1, "Last": 1, "Take": 1, "Find": 1, "FirstOrInit": 1, "FirstOrCreate": 1, "Delete": 1,
}

// sqlWrappers lists, by package, the project's functions that pass SQL text to GORM, with the argument positions of
// that text. Calls to them are checked like calls to GORM, so their bodies may trust these parameters.
var sqlWrappers = map[string]map[string][]int{
	"gongzhi/internal/store": {
		"FilterCases":      {2},
		"VisibleCases":     {1, 2},
		"Containing":       {1},
		"ContainingPhrase": {1},
	},
	"gongzhi/internal/store/unittable":   {"InSubtree": {0}},
	"gongzhi/internal/store/peoplestore": {"Confers": {0, 1, 2}},
	"gongzhi/internal/store/db": {
		"Each":         {2},
		"Gather":       {3},
		"RequireRow":   {1},
		"Column":       {1},
		"Insert":       {1},
		"Add":          {0},
		"Change":       {1},
		"Bulk":         {0, 1},
		"Containing":   {1},
		"Ascending":    {1, 2},
		"Descending":   {1, 2},
		"Alphabetic":   {1, 2},
		"Where":        {0},
		"JoinSQL":      {0},
		"UnionOfRows":  {0, 1},
		"JoinByLookup": {2, 3, 4},
	},
	"gongzhi/internal/store/visibility": {
		"To": {1, 2}, "LimitToScope": {2, 3}, "IsConfinedAway": {1, 2}, "OwnerConditions": {1}, "AnyOwner": {1},
	},
}

// Analyzer reports SQL text that is not made of constants. A struct, a map, an integer key or a clause is not text and
// passes; so does a parameter of an unexported function that is given constants only.
var Analyzer = &analysis.Analyzer{
	Name: "gormsql",
	Doc:  "reports SQL text in calls to GORM that is not made of constants",
	Run:  run,
}

func run(pass *analysis.Pass) (any, error) {
	flow := newFlow(pass)
	for _, file := range pass.Files {
		ast.Inspect(file, func(node ast.Node) bool {
			call, ok := node.(*ast.CallExpr)
			if !ok {
				return true
			}
			method, positions := takesText(pass, call)
			for _, position := range positions {
				if len(call.Args) <= position || flow.constant(call.Args[position]) {
					continue
				}
				arg := call.Args[position]
				spread := call.Ellipsis.IsValid() && position == len(call.Args)-1
				if spread || mayBeText(pass.TypesInfo.TypeOf(arg)) {
					pass.Reportf(arg.Pos(), "SQL text given to %s is not made of constants: use ? or a clause", method)
				}
			}
			return true
		})
	}
	return nil, nil
}

// takesText returns the name of the function that is called, and the positions of its SQL text: of one of sqlAt on
// *gorm.DB, or of one of sqlWrappers.
func takesText(pass *analysis.Pass, call *ast.CallExpr) (string, []int) {
	id := callee(call.Fun)
	if id == nil {
		return "", nil
	}

	fn, ok := pass.TypesInfo.Uses[id].(*types.Func)
	if !ok || fn.Pkg() == nil {
		return "", nil
	}
	if positions := sqlWrappers[module.Plain(fn.Pkg().Path())][fn.Name()]; positions != nil {
		return fn.Pkg().Name() + "'s " + fn.Name(), positions
	}

	position, ok := sqlAt[fn.Name()]
	if !ok || !onGorm(fn) {
		return "", nil
	}
	return "gorm's " + fn.Name(), []int{position}
}

func onGorm(fn *types.Func) bool {
	recv := fn.Signature().Recv()
	if recv == nil || fn.Pkg().Path() != "gorm.io/gorm" {
		return false
	}
	ptr, ok := recv.Type().(*types.Pointer)
	if !ok {
		return false
	}
	named, ok := ptr.Elem().(*types.Named)
	return ok && named.Obj().Name() == "DB"
}

// mayBeText reports whether a value of the type can be a string: a string type, or an interface without methods.
func mayBeText(t types.Type) bool {
	switch u := t.Underlying().(type) {
	case *types.Basic:
		return u.Info()&types.IsString != 0
	case *types.Interface:
		return u.NumMethods() == 0
	case *types.Slice:
		return mayBeText(u.Elem())
	}
	return false
}
