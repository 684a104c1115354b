package cases

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/cases/casestest"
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
				w.Appoint("zhao", "street", procedure.StreetOffice)
			},
			may: true,
		},
		{
			name: "a person whom it names may not after he has moved",
			user: "li",
			change: func(w *workplace) {
				w.Review().Holder.User = "li"
				w.Dismiss("li")
				w.Appoint("li", "district", procedure.Hotline)
			},
			may: false,
		},
		{
			name: "a holder whom the form names as a party may not",
			user: "li",
			change: func(w *workplace) {
				w.NameParty(procedure.Party{User: "li"})
			},
			may: false,
		},
		{
			name: "a holder who has left a party's unit since the filing may not",
			user: "li",
			change: func(w *workplace) {
				w.Appoint("li", "district", procedure.Hotline)
				w.Posts[len(w.Posts)-1].To = "2026-10-14"
				w.NameParty(procedure.Party{Unit: "district"})
			},
			may: false,
		},
		{
			name: "he may if the party is another person of that unit",
			user: "li",
			change: func(w *workplace) {
				w.Appoint("li", "district", procedure.Hotline)
				w.NameParty(procedure.Party{Unit: "district", Name: "wang"})
			},
			may: true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w)

			_, err := w.act(t, test.user, w.Review(), agreement())

			if !test.may {
				require.NotNil(t, procedure.AsError(err))
				assert.Equal(t, procedure.Forbidden, procedure.AsError(err).Kind)
				assert.Empty(t, w.Stored)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, test.user, w.Sent[0].Actor.User)
			assert.Equal(t, procedure.StreetOffice, w.Sent[0].Actor.Role)
			assert.Equal(t, w.Case.Seq, w.Sent[0].Head, "the command names the event up to which it was checked")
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
		{name: "a consent needs no opinion", answer: TaskAction{Answer: procedure.Agree}, want: casestest.Accepted},
		{name: "a refusal needs one", answer: TaskAction{Answer: procedure.Object}, want: "opinion.required"},
		{
			name:   "white space is no opinion",
			answer: TaskAction{Answer: procedure.Object, Opinion: " \n"},
			want:   "opinion.required",
		},
		{
			name:   "a refusal with a reason passes",
			answer: TaskAction{Answer: procedure.Object, Opinion: "材料不全"},
			want:   casestest.Accepted,
		},
		{name: "a payment needs its receipt", answer: TaskAction{Answer: procedure.Paid}, want: "attachment.required"},
		{
			name:   "his own new upload serves",
			answer: TaskAction{Answer: procedure.Paid, Files: []string{"new"}},
			want:   casestest.Accepted,
		},
		{
			name:   "his file of this case serves",
			answer: TaskAction{Answer: procedure.Paid, Files: []string{"here"}},
			want:   casestest.Accepted,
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
			w.Files = []record.Attachment{
				{ID: "new", By: "li"},
				{ID: "here", By: "li", Case: casestest.GrantNumber},
				{ID: "used", By: "li", Case: "G-2"},
				{ID: "zhao's", By: "zhao"},
			}
			test.answer.Action = procedure.ActAnswer

			_, err := w.act(t, "li", w.Review(), test.answer)

			assert.Equal(t, test.want, casestest.RefusalCode(t, err))
			assert.Equal(t, test.want == casestest.Accepted, len(w.Stored) == 1, "bad input stores nothing")
		})
	}
}

func TestToWhomATaskCanBeTransferred(t *testing.T) {
	t.Parallel()
	head, zhao := Target{Unit: "street", Role: procedure.StreetHead}, Target{Unit: "street", User: "zhao"}
	unchanged := func(*workplace) {}

	disable := func(code string) func(*workplace) {
		return func(w *workplace) {
			unit := w.Units[code]
			unit.Disabled = true
			w.Units[code] = unit
		}
	}

	zhaoIsParty := func(w *workplace) { w.NameParty(procedure.Party{User: "zhao"}) }
	for _, test := range []struct {
		name   string
		to     Target
		change func(*workplace)
		want   string
	}{
		{name: "it goes to a post", to: head, change: unchanged, want: casestest.Accepted},
		{name: "it goes to a person", to: zhao, change: unchanged, want: casestest.Accepted},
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
			change: func(w *workplace) { w.Dismiss("zhao") },
			want:   "target.absent",
		},
		{
			name:   "his account must be in use",
			to:     zhao,
			change: func(w *workplace) { w.Disabled = []string{"zhao"} },
			want:   "target.absent",
		},
		{
			name: "he must do more than read in that unit",
			to:   Target{Unit: "street", User: "wang"},
			change: func(w *workplace) {
				w.Appoint("wang", "street", procedure.UnitReader)
				w.Appoint("wang", "district", procedure.Hotline)
			},
			want: "target.read_only",
		},
		{
			name:   "a disabled unit takes no new task",
			to:     Target{Unit: "district", Role: procedure.Hotline},
			change: disable("district"),
			want:   "unit.disabled",
		},
		{name: "a disabled unit finishes its own", to: head, change: disable("street"), want: casestest.Accepted},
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
				w.Appoint("wang", "street", procedure.StreetHead)
			},
			want: casestest.Accepted,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w)

			_, err := w.act(t, "li", w.Review(), transferTo(test.to))

			require.Equal(t, test.want, casestest.RefusalCode(t, err))
			if test.want == casestest.Accepted {
				sent := w.Sent[0].Target
				assert.Equal(t, test.to, Target{Unit: sent.Unit, Role: sent.Role, User: sent.User})
			}
		})
	}
}

func TestNobodyTakesOverASecondSeatOfACosigning(t *testing.T) {
	t.Parallel()
	zhao := procedure.Holder{Unit: "street", User: "zhao"}
	secondHead := func(w *workplace) { w.Appoint("wang", "street", procedure.StreetHead) }
	for _, test := range []struct {
		name   string
		to     procedure.Holder
		change func(w *workplace, ofHead *record.Task)
		want   string
	}{
		{
			name: "the other signing post does not take it",
			to:   casestest.StreetHead(),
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
				ofHead.Owner = new(casestest.StreetHead())
				ofHead.Holder = procedure.Holder{Unit: "street", User: "helper"}
			},
			want: "target.cosigner",
		},
		{
			name: "he does if a colleague can sign for his post",
			to:   zhao,
			change: func(w *workplace, _ *record.Task) {
				secondHead(w)
			},
			want: casestest.Accepted,
		},
		{
			name: "he does not once he has signed",
			to:   zhao,
			change: func(w *workplace, ofHead *record.Task) {
				secondHead(w)
				w.Agreed(ofHead, "zhao")
			},
			want: "target.cosigner",
		},
		{
			name: "he does if he signed in another round",
			to:   zhao,
			change: func(w *workplace, ofHead *record.Task) {
				w.Agreed(ofHead, "zhao")
				w.Review().Round = 2
			},
			want: casestest.Accepted,
		},
		{
			name: "he does if his own task was dropped",
			to:   zhao,
			change: func(_ *workplace, ofHead *record.Task) {
				ofHead.State = record.TaskClosed
			},
			want: casestest.Accepted,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorkplace()
			test.change(w, w.Cosign())

			err := w.service.CheckSuccessor(
				t.Context(),
				HandedTask{Case: casestest.GrantNumber, Task: w.Review().ID},
				test.to,
			)

			assert.Equal(t, test.want, casestest.RefusalCode(t, err))
		})
	}
}
