package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/procedure"
	"gongzhi/procedure/slicex"
)

// These tests follow "Who confirms" in docs/corrections.md.

// correctionBy returns the assessment of a correction that a user proposes in his first post.
func (w *workplace) correctionBy(t *testing.T, user string) *assessment {
	t.Helper()
	loaded, err := w.service.loadCurrent(w.as(t, user), grantNumber)
	require.NoError(t, err)
	return &assessment{Service: w.service, casePast: casePast{Loaded: loaded}, impact: impact{by: loaded.who.Actor()}}
}

func TestOnePersonConfirmsACorrectionOnce(t *testing.T) {
	t.Parallel()
	office, head := streetOffice(), streetHead()
	for _, c := range []struct {
		name   string
		change func(*workplace)
		want   []procedure.Holder
	}{
		{"two posts of two people both confirm", func(*workplace) {}, []procedure.Holder{office, head}},
		{"somebody who holds both alone confirms once", func(w *workplace) {
			w.dismiss("zhao")
			w.appoint("li", head.Unit, head.Role)
		}, []procedure.Holder{office}},
		{"a head who is also in the office confirms for both", func(w *workplace) {
			w.appoint("zhao", office.Unit, office.Role)
		}, []procedure.Holder{head}},
		{"posts that share only one of their people both confirm", func(w *workplace) {
			w.appoint("wang", office.Unit, office.Role)
			w.appoint("wang", head.Unit, head.Role)
		}, []procedure.Holder{office, head}},
		{"the head confirms for a vacant office too", func(w *workplace) { w.dismiss("li") }, []procedure.Holder{head}},
		{"he does so if the corrector alone holds the office", func(w *workplace) {
			w.dismiss("li")
			w.appoint("sun", office.Unit, office.Role)
		}, []procedure.Holder{head}},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w)
			wanted := []procedure.Confirmer{{Holder: office, Why: "审核过"}, {Holder: head, Why: "批准过"}}

			seated, err := w.correctionBy(t, "sun").seatConfirmers(t.Context(), wanted)

			require.NoError(t, err)
			posts := slicex.Map(seated, func(c procedure.Confirmer) procedure.Holder { return c.Holder })
			assert.Equal(t, c.want, posts)
			if len(c.want) == 1 {
				assert.Equal(t, "审核过；批准过", seated[0].Why, "he is told both reasons")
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
		{"the street's head confirms for its office", "li", func(*workplace) {}, streetHead()},
		{"a department's head confirms for its clerk", "sun", func(w *workplace) {
			w.appoint("qian", "bureau", procedure.DepartmentHead)
		}, procedure.Holder{Unit: "bureau", Role: procedure.DepartmentHead}},
		{"the district confirms for the head", "zhao", func(*workplace) {}, government},
		{"a corrector who is also the only head does not confirm", "li", func(w *workplace) {
			w.dismiss("zhao")
			w.appoint("li", "street", procedure.StreetHead)
		}, government},
		{"without anybody above, the task waits for an appointment", "zhao", func(w *workplace) {
			w.dismiss("feng")
		}, procedure.NoPost("district", procedure.GovernmentOffice)},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.appoint("feng", government.Unit, government.Role)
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
		{"another post confirms", "sun", func(*workplace) {}, true},
		{"the corrector's own post does not", "li", func(*workplace) {}, false},
		{"an added signer does not", "sun", func(w *workplace) { w.review().Added = "before" }, false},
		{"a post for which nobody waits does not", "sun", func(w *workplace) {
			w.stage("review").Optional = true
		}, false},
		{"another system does not", "sun", func(w *workplace) { w.review().Holder.Role = procedure.Service }, false},
		{"a post that no unit has does not", "sun", func(w *workplace) {
			w.review().Holder = procedure.NoPost("district", procedure.StreetOffice)
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w)

			confirmers, err := w.correctionBy(t, c.corrector).findHoldersOfRemoved(t.Context(), []string{w.review().ID})

			require.NoError(t, err)
			require.Equal(t, c.confirms, len(confirmers) == 1)
			if c.confirms {
				assert.Equal(t, streetOffice(), confirmers[0].Holder)
			}
		})
	}
}
