package duties

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/awaited"
	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/platform/each"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// These tests follow promise 19: no work is forgotten, and somebody who can act is told.

func newService() Service {
	w := casestest.NewWorkplace()
	store := casestest.Store{W: w}
	return Service{Access: w.Access, Planner: store, People: staffing{Store: store}, Clock: w.Clock()}
}

// staffing is the staff of a workplace. A method that no test has needed yet panics.
type staffing struct {
	casestest.Store
	missingMethods
}

type missingMethods struct{ procedure.Staffing }

func sourceOf(failure error, duties ...awaited.Duty) awaited.DutySource {
	return awaited.DutySource{
		List: func(context.Context, awaited.DutyFilter) ([]awaited.Duty, error) { return duties, failure },
	}
}

func TestADutyGoesToTheFirstPostThatCanDoIt(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name        string
		except      []string
		responsible procedure.Role
		isVacant    bool
	}{
		{"the first post is responsible", nil, procedure.StreetOffice, false},
		{"the next one is if the first has only an excluded person", []string{"li"}, procedure.StreetHead, false},
		{"the duty is vacant if nobody may do it", []string{"li", "zhao"}, procedure.StreetOffice, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			service := newService()
			duty := awaited.Duty{
				Holders: []procedure.Holder{casestest.StreetOffice(), casestest.StreetHead()},
				Except:  c.except,
			}
			service.Sources = []awaited.DutySource{sourceOf(nil, duty)}

			duties, err := service.All(t.Context())

			require.NoError(t, err)
			require.Len(t, duties, 1)
			assert.Equal(t, c.responsible, duties[0].Holders[0].Role)
			assert.Equal(t, c.isVacant, duties[0].Vacant)
		})
	}
}

func TestAFailingSourceHidesNoOtherDuty(t *testing.T) {
	t.Parallel()
	service := newService()
	failure := errors.New("the ledger cannot be read")
	service.Sources = []awaited.DutySource{
		sourceOf(failure),
		sourceOf(
			nil,
			awaited.Duty{Key: "later", Day: casestest.InOctober(20)},
			awaited.Duty{Key: "optional", Optional: true},
		),
		sourceOf(nil, awaited.Duty{Key: "sooner", Day: casestest.InOctober(16)}),
	}

	duties, err := service.All(t.Context())

	assert.ErrorIs(t, err, failure)
	assert.Equal(t, []string{"sooner", "later"}, slicex.Map(duties, func(d awaited.Duty) string { return d.Key }))
}

// unplannable is a planner that cannot give the duty "bad" a day.
type unplannable struct{}

func (unplannable) PlanDuties(context.Context, []awaited.Duty, string) error {
	return &each.Error{Items: []each.Failure{{Name: "bad", Cause: errors.New("no rules")}}}
}

func TestADutyThatCannotBePlannedHidesNoOther(t *testing.T) {
	t.Parallel()
	service := newService()
	service.Planner = unplannable{}
	service.Sources = []awaited.DutySource{
		sourceOf(nil, awaited.Duty{Key: "bad"}, awaited.Duty{Key: "good", Day: casestest.InOctober(16)}),
	}

	duties, err := service.All(t.Context())

	assert.ErrorContains(t, err, "bad：no rules")
	assert.Equal(t, []string{"good"}, slicex.Map(duties, func(d awaited.Duty) string { return d.Key }))
}
