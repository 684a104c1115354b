package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoMayAnswerATask(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		user   string
		change func(*workplace)
		may    bool
	}{
		{name: "its holder may", user: "li", change: func(*workplace) {}, may: true},
		{name: "his head may not", user: "zhao", change: func(*workplace) {}, may: false},
		{
			name: "a head who also holds the post may",
			user: "zhao",
			change: func(w *workplace) {
				w.appoint("zhao", "street", procedure.StreetOffice)
			},
			may: true,
		},
		{
			name: "a person whom it names may not after he has moved",
			user: "li",
			change: func(w *workplace) {
				w.review().Holder.User = "li"
				w.dismiss("li")
				w.appoint("li", "district", procedure.Hotline)
			},
			may: false,
		},
		{
			name: "a holder whom the form names as a party may not",
			user: "li",
			change: func(w *workplace) {
				w.nameParty(procedure.Party{User: "li"})
			},
			may: false,
		},
		{
			name: "a holder who has left a party's unit since the filing may not",
			user: "li",
			change: func(w *workplace) {
				w.appoint("li", "district", procedure.Hotline)
				w.posts[len(w.posts)-1].To = "2026-10-14"
				w.nameParty(procedure.Party{Unit: "district"})
			},
			may: false,
		},
		{
			name: "he may if the party is another person of that unit",
			user: "li",
			change: func(w *workplace) {
				w.appoint("li", "district", procedure.Hotline)
				w.nameParty(procedure.Party{Unit: "district", Name: "wang"})
			},
			may: true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w)

			_, err := w.act(t, test.user, w.review(), agreement())

			if !test.may {
				require.NotNil(t, procedure.AsError(err))
				assert.Equal(t, procedure.Forbidden, procedure.AsError(err).Kind)
				assert.Empty(t, w.stored)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, test.user, w.sent[0].Actor.User)
			assert.Equal(t, procedure.StreetOffice, w.sent[0].Actor.Role)
			assert.Equal(t, w.kase.Seq, w.sent[0].Head, "the command names the event up to which it was checked")
		})
	}
}

func TestWhatAnAnswerMustBring(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name   string
		answer TaskAction
		want   string
	}{
		{name: "a consent needs no opinion", answer: TaskAction{Answer: procedure.Agree}, want: accepted},
		{name: "a refusal needs one", answer: TaskAction{Answer: procedure.Object}, want: "opinion.required"},
		{
			name:   "white space is no opinion",
			answer: TaskAction{Answer: procedure.Object, Opinion: " \n"},
			want:   "opinion.required",
		},
		{
			name:   "a refusal with a reason passes",
			answer: TaskAction{Answer: procedure.Object, Opinion: "材料不全"},
			want:   accepted,
		},
		{name: "a payment needs its receipt", answer: TaskAction{Answer: procedure.Paid}, want: "attachment.required"},
		{
			name:   "his own new upload serves",
			answer: TaskAction{Answer: procedure.Paid, Files: []string{"new"}},
			want:   accepted,
		},
		{
			name:   "his file of this case serves",
			answer: TaskAction{Answer: procedure.Paid, Files: []string{"here"}},
			want:   accepted,
		},
		{
			name:   "his file of another case does not",
			answer: TaskAction{Answer: procedure.Paid, Files: []string{"used"}},
			want:   "attachment.used",
		},
		{
			name:   "another's upload does not",
			answer: TaskAction{Answer: procedure.Paid, Files: []string{"new", "zhao's"}},
			want:   "attachment.unknown",
		},
		{
			name:   "a consent names nobody",
			answer: TaskAction{Answer: procedure.Agree, Target: &Target{}},
			want:   "target.unexpected",
		},
		{
			name:   "a consent joins no case",
			answer: TaskAction{Answer: procedure.Agree, Join: "G-2"},
			want:   "join.unexpected",
		},
		{
			name:   "a consent disputes no field",
			answer: TaskAction{Answer: procedure.Agree, Disputed: []string{"amount"}},
			want:   "disputed.unexpected",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			w.files = []record.Attachment{
				{ID: "new", By: "li"},
				{ID: "here", By: "li", Case: grantNumber},
				{ID: "used", By: "li", Case: "G-2"},
				{ID: "zhao's", By: "zhao"},
			}
			test.answer.Action = procedure.ActAnswer

			_, err := w.act(t, "li", w.review(), test.answer)

			assert.Equal(t, test.want, refusalCode(t, err))
			assert.Equal(t, test.want == accepted, len(w.stored) == 1, "bad input stores nothing")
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
	for _, test := range []struct {
		name   string
		to     Target
		change func(*workplace)
		want   string
	}{
		{name: "it goes to a post", to: head, change: unchanged, want: accepted},
		{name: "it goes to a person", to: zhao, change: unchanged, want: accepted},
		{name: "a unit alone is no target", to: Target{Unit: "street"}, change: unchanged, want: "target.choice"},
		{
			name:   "a post and a person are two targets",
			to:     Target{Unit: "street", Role: head.Role, User: "zhao"},
			change: unchanged,
			want:   "target.choice",
		},
		{
			name:   "the unit must exist",
			to:     Target{Unit: "nowhere", Role: head.Role},
			change: unchanged,
			want:   "target.unit",
		},
		{
			name:   "the post must exist",
			to:     Target{Unit: "street", Role: "mayor"},
			change: unchanged,
			want:   "target.role",
		},
		{
			name:   "the person must work in that unit",
			to:     Target{Unit: "district", User: "zhao"},
			change: unchanged,
			want:   "target.absent",
		},
		{
			name:   "he must work there today",
			to:     zhao,
			change: func(w *workplace) { w.dismiss("zhao") },
			want:   "target.absent",
		},
		{
			name:   "his account must be in use",
			to:     zhao,
			change: func(w *workplace) { w.disabled = []string{"zhao"} },
			want:   "target.absent",
		},
		{
			name: "he must do more than read in that unit",
			to:   Target{Unit: "street", User: "wang"},
			change: func(w *workplace) {
				w.appoint("wang", "street", procedure.UnitReader)
				w.appoint("wang", "district", procedure.Hotline)
			},
			want: "target.read_only",
		},
		{
			name:   "a disabled unit takes no new task",
			to:     Target{Unit: "district", Role: procedure.Hotline},
			change: disable("district"),
			want:   "unit.disabled",
		},
		{name: "a disabled unit finishes its own", to: head, change: disable("street"), want: accepted},
		{
			name:   "it does not go to the applicant",
			to:     Target{Unit: "bureau", User: "sun"},
			change: unchanged,
			want:   "target.recused",
		},
		{name: "it does not go to a party", to: zhao, change: zhaoIsParty, want: "target.recused"},
		{
			name:   "it does not go to a post that only a party holds",
			to:     head,
			change: zhaoIsParty,
			want:   "target.recused",
		},
		{
			name: "it goes to that post if a colleague can act",
			to:   head,
			change: func(w *workplace) {
				zhaoIsParty(w)
				w.appoint("wang", "street", procedure.StreetHead)
			},
			want: accepted,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w)

			_, err := w.act(t, "li", w.review(), transferTo(test.to))

			require.Equal(t, test.want, refusalCode(t, err))
			if test.want == accepted {
				sent := w.sent[0].Target
				assert.Equal(t, test.to, Target{Unit: sent.Unit, Role: sent.Role, User: sent.User})
			}
		})
	}
}

func TestNobodyTakesOverASecondSeatOfACosigning(t *testing.T) {
	t.Parallel()
	zhao := procedure.Holder{Unit: "street", User: "zhao"}
	secondHead := func(w *workplace) { w.appoint("wang", "street", procedure.StreetHead) }
	for _, test := range []struct {
		name   string
		to     procedure.Holder
		change func(w *workplace, ofHead *record.Task)
		want   string
	}{
		{
			name: "the other signing post does not take it",
			to:   streetHead(),
			change: func(w *workplace, _ *record.Task) {
				secondHead(w)
			},
			want: "target.cosigner",
		},
		{
			name:   "the only holder of that post does not",
			to:     zhao,
			change: func(*workplace, *record.Task) {},
			want:   "target.cosigner",
		},
		{
			name: "he does not while a helper has his task",
			to:   zhao,
			change: func(_ *workplace, ofHead *record.Task) {
				ofHead.Owner, ofHead.Holder = new(streetHead()), procedure.Holder{Unit: "street", User: "helper"}
			},
			want: "target.cosigner",
		},
		{
			name: "he does if a colleague can sign for his post",
			to:   zhao,
			change: func(w *workplace, _ *record.Task) {
				secondHead(w)
			},
			want: accepted,
		},
		{
			name: "he does not once he has signed",
			to:   zhao,
			change: func(w *workplace, ofHead *record.Task) {
				secondHead(w)
				w.agreed(ofHead, "zhao")
			},
			want: "target.cosigner",
		},
		{
			name: "he does if he signed in another round",
			to:   zhao,
			change: func(w *workplace, ofHead *record.Task) {
				w.agreed(ofHead, "zhao")
				w.review().Round = 2
			},
			want: accepted,
		},
		{
			name: "he does if his own task was dropped",
			to:   zhao,
			change: func(_ *workplace, ofHead *record.Task) {
				ofHead.State = record.TaskClosed
			},
			want: accepted,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w, w.cosign())

			err := w.service.CheckSuccessor(t.Context(), HandedTask{Case: grantNumber, Task: w.review().ID}, test.to)

			assert.Equal(t, test.want, refusalCode(t, err))
		})
	}
}
