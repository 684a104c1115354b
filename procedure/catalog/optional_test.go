package catalog

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/flow"
)

// optional are the interfaces that callers look for on an intake by type assertion.
var optional = []reflect.Type{
	reflect.TypeFor[procedure.Announcer](), reflect.TypeFor[procedure.AnswerGuard](), reflect.TypeFor[procedure.Comparer](),
	reflect.TypeFor[procedure.DayPlanner](), reflect.TypeFor[procedure.FieldLocker](), reflect.TypeFor[procedure.Lister](),
	reflect.TypeFor[procedure.PartyNamer](), reflect.TypeFor[procedure.Publisher](),
	reflect.TypeFor[procedure.Recaller](), reflect.TypeFor[procedure.RecordPlanner](), reflect.TypeFor[procedure.SubjectNamer](),
	reflect.TypeFor[procedure.Inheritor](), reflect.TypeFor[procedure.Supposer](), reflect.TypeFor[procedure.Writer](),
	reflect.TypeFor[procedure.Continuer](),
}

// unreachableMethods returns the methods of an intake that have the name of an optional interface's method but belong to no optional
// interface that the intake satisfies. A type assertion would skip them silently.
func unreachableMethods(intake procedure.Intake) (names []string) {
	t := reflect.TypeOf(intake)
	for method := range t.Methods() {
		declaring := slices.DeleteFunc(slices.Clone(optional), func(i reflect.Type) bool {
			_, has := i.MethodByName(method.Name)
			return !has
		})
		if len(declaring) > 0 && !slices.ContainsFunc(declaring, t.Implements) {
			names = append(names, fmt.Sprintf("%s of %s", method.Name, declaring[0]))
		}
	}
	return names
}

func TestIntakesSatisfyTheOptionalInterfacesThatTheyName(t *testing.T) {
	t.Parallel()
	intakes := Intakes(nil)
	published, err := flow.Publish(flow.Template(flow.Templates()[0]).Text(), "XW", "defined", 1)
	require.NoError(t, err)
	intakes["defined"] = published.Intake(nil)
	for kind, intake := range intakes {
		assert.Empty(t, unreachableMethods(intake), kind)
	}
	for _, i := range optional {
		implemented := false
		for _, intake := range intakes {
			implemented = implemented || reflect.TypeOf(intake).Implements(i)
		}
		assert.True(t, implemented, "no intake implements %s", i)
	}
}

type wrongSignature struct{ procedure.Intake }

func (wrongSignature) Suppose([]byte) (string, error) { return "", nil }

type halfAnInterface struct{ procedure.Intake }

func (halfAnInterface) ReadsOutcomes() {}

func TestUnreachableMethodsAreFound(t *testing.T) {
	t.Parallel()
	assert.Equal(t, []string{"Suppose of procedure.Supposer"}, unreachableMethods(wrongSignature{}))
	assert.Equal(t, []string{"ReadsOutcomes of procedure.OutcomeWriter"}, unreachableMethods(halfAnInterface{}))
	assert.Empty(t, unreachableMethods(namer{}))
}
