package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/record"
	"gongzhi/procedure"
)

func TestWhoMayAnswerATask(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		user   string
		change func(*workplace)
		may    bool
	}{
		{"its holder may", "li", func(*workplace) {}, true},
		{"his head may not", "zhao", func(*workplace) {}, false},
		{"a head who also holds the post may", "zhao", func(w *workplace) {
			w.appoint("zhao", "street", procedure.StreetOffice)
		}, true},
		{"a person whom it names may not after he has moved", "li", func(w *workplace) {
			w.review().Holder.User = "li"
			w.dismiss("li")
			w.appoint("li", "district", procedure.Hotline)
		}, false},
		{"a holder whom the form names as a party may not", "li", func(w *workplace) {
			w.nameParty(procedure.Party{User: "li"})
		}, false},
		{"a holder who has left a party's unit since the filing may not", "li", func(w *workplace) {
			w.appoint("li", "district", procedure.Hotline)
			w.posts[len(w.posts)-1].To = "2026-10-14"
			w.nameParty(procedure.Party{Unit: "district"})
		}, false},
		{"he may if the party is another person of that unit", "li", func(w *workplace) {
			w.appoint("li", "district", procedure.Hotline)
			w.nameParty(procedure.Party{Unit: "district", Name: "wang"})
		}, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w)

			_, err := w.act(t, c.user, w.review(), agreement())

			if !c.may {
				require.NotNil(t, procedure.AsError(err))
				assert.Equal(t, procedure.Forbidden, procedure.AsError(err).Kind)
				assert.Empty(t, w.stored)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, c.user, w.sent[0].Actor.User)
			assert.Equal(t, procedure.StreetOffice, w.sent[0].Actor.Role)
			assert.Equal(t, w.kase.Seq, w.sent[0].Head, "the command names the event up to which it was checked")
		})
	}
}

func TestWhatAnAnswerMustBring(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		answer TaskAction
		want   string
	}{
		{"a consent needs no opinion", TaskAction{Answer: procedure.Agree}, accepted},
		{"a refusal needs one", TaskAction{Answer: procedure.Object}, "opinion.required"},
		{"white space is no opinion", TaskAction{Answer: procedure.Object, Opinion: " \n"}, "opinion.required"},
		{"a refusal with a reason passes", TaskAction{Answer: procedure.Object, Opinion: "材料不全"}, accepted},
		{"a payment needs its receipt", TaskAction{Answer: procedure.Paid}, "attachment.required"},
		{"his own new upload serves", TaskAction{Answer: procedure.Paid, Files: []string{"new"}}, accepted},
		{"his file of this case serves", TaskAction{Answer: procedure.Paid, Files: []string{"here"}}, accepted},
		{"his file of another case does not",
			TaskAction{Answer: procedure.Paid, Files: []string{"used"}}, "attachment.used"},
		{"another's upload does not",
			TaskAction{Answer: procedure.Paid, Files: []string{"new", "zhao's"}}, "attachment.unknown"},
		{"a consent names nobody", TaskAction{Answer: procedure.Agree, Target: &Target{}}, "target.unexpected"},
		{"a consent joins no case", TaskAction{Answer: procedure.Agree, Join: "G-2"}, "join.unexpected"},
		{"a consent disputes no field",
			TaskAction{Answer: procedure.Agree, Disputed: []string{"amount"}}, "disputed.unexpected"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			w.files = []record.Attachment{
				{ID: "new", By: "li"},
				{ID: "here", By: "li", Case: grantNumber},
				{ID: "used", By: "li", Case: "G-2"},
				{ID: "zhao's", By: "zhao"},
			}
			c.answer.Action = procedure.ActAnswer

			_, err := w.act(t, "li", w.review(), c.answer)

			assert.Equal(t, c.want, refusalCode(t, err))
			assert.Equal(t, c.want == accepted, len(w.stored) == 1, "bad input stores nothing")
		})
	}
}

func TestToWhomATaskCanBeTransferred(t *testing.T) {
	t.Parallel()
	head, zhao := Target{Unit: "street", Role: procedure.StreetHead}, Target{Unit: "street", User: "zhao"}
	unchanged := func(*workplace) {}
	disable := func(code string) func(*workplace) {
		return func(w *workplace) {
			unit := w.units[code]
			unit.Disabled = true
			w.units[code] = unit
		}
	}
	zhaoIsParty := func(w *workplace) { w.nameParty(procedure.Party{User: "zhao"}) }
	for _, c := range []struct {
		name   string
		to     Target
		change func(*workplace)
		want   string
	}{
		{"it goes to a post", head, unchanged, accepted},
		{"it goes to a person", zhao, unchanged, accepted},
		{"a unit alone is no target", Target{Unit: "street"}, unchanged, "target.choice"},
		{"a post and a person are two targets",
			Target{Unit: "street", Role: head.Role, User: "zhao"}, unchanged, "target.choice"},
		{"the unit must exist", Target{Unit: "nowhere", Role: head.Role}, unchanged, "target.unit"},
		{"the post must exist", Target{Unit: "street", Role: "mayor"}, unchanged, "target.role"},
		{"the person must work in that unit", Target{Unit: "district", User: "zhao"}, unchanged, "target.absent"},
		{"he must work there today", zhao, func(w *workplace) { w.dismiss("zhao") }, "target.absent"},
		{"his account must be in use", zhao, func(w *workplace) { w.disabled = []string{"zhao"} }, "target.absent"},
		{"he must do more than read in that unit", Target{Unit: "street", User: "wang"}, func(w *workplace) {
			w.appoint("wang", "street", procedure.UnitReader)
			w.appoint("wang", "district", procedure.Hotline)
		}, "target.read_only"},
		{"a disabled unit takes no new task",
			Target{Unit: "district", Role: procedure.Hotline}, disable("district"), "unit.disabled"},
		{"a disabled unit finishes its own", head, disable("street"), accepted},
		{"it does not go to the applicant", Target{Unit: "bureau", User: "sun"}, unchanged, "target.recused"},
		{"it does not go to a party", zhao, zhaoIsParty, "target.recused"},
		{"it does not go to a post that only a party holds", head, zhaoIsParty, "target.recused"},
		{"it goes to that post if a colleague can act", head, func(w *workplace) {
			zhaoIsParty(w)
			w.appoint("wang", "street", procedure.StreetHead)
		}, accepted},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w)

			_, err := w.act(t, "li", w.review(), transferTo(c.to))

			require.Equal(t, c.want, refusalCode(t, err))
			if c.want == accepted {
				sent := w.sent[0].Target
				assert.Equal(t, c.to, Target{Unit: sent.Unit, Role: sent.Role, User: sent.User})
			}
		})
	}
}

func TestNobodyTakesOverASecondSeatOfACosigning(t *testing.T) {
	t.Parallel()
	zhao := procedure.Holder{Unit: "street", User: "zhao"}
	secondHead := func(w *workplace) { w.appoint("wang", "street", procedure.StreetHead) }
	for _, c := range []struct {
		name   string
		to     procedure.Holder
		change func(w *workplace, ofHead *record.Task)
		want   string
	}{
		{"the other signing post does not take it", streetHead(), func(w *workplace, _ *record.Task) {
			secondHead(w)
		}, "target.cosigner"},
		{"the only holder of that post does not", zhao, func(*workplace, *record.Task) {}, "target.cosigner"},
		{"he does not while a helper has his task", zhao, func(_ *workplace, ofHead *record.Task) {
			ofHead.Owner, ofHead.Holder = new(streetHead()), procedure.Holder{Unit: "street", User: "helper"}
		}, "target.cosigner"},
		{"he does if a colleague can sign for his post", zhao, func(w *workplace, _ *record.Task) {
			secondHead(w)
		}, accepted},
		{"he does not once he has signed", zhao, func(w *workplace, ofHead *record.Task) {
			secondHead(w)
			w.agreed(ofHead, "zhao")
		}, "target.cosigner"},
		{"he does if he signed in another round", zhao, func(w *workplace, ofHead *record.Task) {
			w.agreed(ofHead, "zhao")
			w.review().Round = 2
		}, accepted},
		{"he does if his own task was dropped", zhao, func(_ *workplace, ofHead *record.Task) {
			ofHead.State = record.TaskClosed
		}, accepted},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorkplace()
			c.change(w, w.cosign())

			err := w.service.CheckSuccessor(t.Context(), HandedTask{Case: grantNumber, Task: w.review().ID}, c.to)

			assert.Equal(t, c.want, refusalCode(t, err))
		})
	}
}
