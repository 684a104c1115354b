package corrections

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
)

// These tests follow "Who confirms" in docs/corrections.md.

// correctionBy returns the assessment of a correction that a user proposes in his first post.
func (w *workplace) correctionBy(t *testing.T, user string) *assessment {
	t.Helper()
	loaded, err := w.core.LoadCurrent(w.As(t, user), casestest.GrantNumber)
	require.NoError(t, err)
	return &assessment{Service: w.service, casePast: casePast{Loaded: loaded}, impact: impact{by: loaded.Who.Actor()}}
}

func TestOnePersonConfirmsACorrectionOnce(t *testing.T) {
	t.Parallel()
	office, head := casestest.StreetOffice(), casestest.StreetHead()
	for _, test := range []struct {
		name         string
		change       func(*workplace)
		want         []procedure.Holder
		isSubstitute bool
	}{
		{
			name:   "two posts of two people both confirm",
			change: func(*workplace) {},
			want:   []procedure.Holder{office, head},
		},
		{
			name: "somebody who holds both alone confirms once",
			change: func(w *workplace) {
				w.Dismiss("zhao")
				w.Appoint("li", head.Unit, head.Role)
			},
			want: []procedure.Holder{office},
		},
		{
			name: "a head who is also in the office confirms for both",
			change: func(w *workplace) {
				w.Appoint("zhao", office.Unit, office.Role)
			},
			want: []procedure.Holder{head},
		},
		{
			name: "posts that share only one of their people both confirm",
			change: func(w *workplace) {
				w.Appoint("wang", office.Unit, office.Role)
				w.Appoint("wang", head.Unit, head.Role)
			},
			want: []procedure.Holder{office, head},
		},
		{
			name:         "the head confirms for a vacant office too",
			change:       func(w *workplace) { w.Dismiss("li") },
			want:         []procedure.Holder{head},
			isSubstitute: true,
		},
		{
			name: "he does so if the corrector alone holds the office",
			change: func(w *workplace) {
				w.Dismiss("li")
				w.Appoint("sun", office.Unit, office.Role)
			},
			want:         []procedure.Holder{head},
			isSubstitute: true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w)
			wanted := []procedure.Confirmer{{Holder: office, Why: "审核过"}, {Holder: head, Why: "批准过"}}

			seated, err := w.correctionBy(t, "sun").seatConfirmers(t.Context(), wanted)

			require.NoError(t, err)
			posts := slicex.Map(seated, func(c procedure.Confirmer) procedure.Holder { return c.Holder })
			assert.Equal(t, test.want, posts)
			if len(test.want) == 1 {
				why := "审核过；批准过"
				if test.isSubstitute {
					why = "审核过；原确认岗位空缺或须回避，由上级代为确认；批准过"
				}
				assert.Equal(t, why, seated[0].Why, "he is told both reasons")
			}
		})
	}
}

func TestTheSuperiorOfACorrectorIsTheNearestWhoCanConfirm(t *testing.T) {
	t.Parallel()
	government := procedure.Holder{Unit: "district", Role: procedure.GovernmentOffice}
	for _, c := range []struct {
		name      string
		corrector string
		change    func(*workplace)
		want      procedure.Holder
	}{
		{
			name:      "the street's head confirms for its office",
			corrector: "li",
			change:    func(*workplace) {},
			want:      casestest.StreetHead(),
		},
		{
			name:      "a department's head confirms for its clerk",
			corrector: "sun",
			change: func(w *workplace) {
				w.Appoint("qian", "bureau", procedure.DepartmentHead)
			},
			want: procedure.Holder{Unit: "bureau", Role: procedure.DepartmentHead},
		},
		{name: "the district confirms for the head", corrector: "zhao", change: func(*workplace) {}, want: government},
		{
			name:      "a corrector who is also the only head does not confirm",
			corrector: "li",
			change: func(w *workplace) {
				w.Dismiss("zhao")
				w.Appoint("li", "street", procedure.StreetHead)
			},
			want: government,
		},
		{
			name:      "without anybody above, the task waits for an appointment",
			corrector: "zhao",
			change: func(w *workplace) {
				w.Dismiss("feng")
			},
			want: procedure.NoPost("district", procedure.GovernmentOffice),
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.Appoint("feng", government.Unit, government.Role)
			c.change(w)

			superior, err := w.correctionBy(t, c.corrector).findSuperior(t.Context(), "review")

			require.NoError(t, err)
			assert.Equal(t, c.want, superior)
		})
	}
}

func TestWhoConfirmsThatACorrectionRemovesHisTask(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name      string
		corrector string
		change    func(*workplace)
		confirms  bool
	}{
		{name: "another post confirms", corrector: "sun", change: func(*workplace) {}, confirms: true},
		{name: "the corrector's own post does not", corrector: "li", change: func(*workplace) {}, confirms: false},
		{
			name:      "an added signer does not",
			corrector: "sun",
			change:    func(w *workplace) { w.Review().Added = "before" },
			confirms:  false,
		},
		{
			name:      "a post for which nobody waits does not",
			corrector: "sun",
			change: func(w *workplace) {
				w.Stage("review").Optional = true
			},
			confirms: false,
		},
		{
			name:      "another system does not",
			corrector: "sun",
			change:    func(w *workplace) { w.Review().Holder.Role = procedure.Service },
			confirms:  false,
		},
		{
			name:      "a post that no unit has does not",
			corrector: "sun",
			change: func(w *workplace) {
				w.Review().Holder = procedure.NoPost("district", procedure.StreetOffice)
			},
			confirms: false,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w)

			confirmers, err := w.correctionBy(t, c.corrector).findHoldersOfRemoved(t.Context(), []string{w.Review().ID})

			require.NoError(t, err)
			require.Equal(t, c.confirms, len(confirmers) == 1)
			if c.confirms {
				assert.Equal(t, casestest.StreetOffice(), confirmers[0].Holder)
			}
		})
	}
}
