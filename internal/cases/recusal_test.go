package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/payments/money"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

func TestWhoIsRecusedFromATask(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool { return s.checkTaskRecusal(*s.task) != nil })
	heldBy := func(user string) func(*sample) {
		return func(s *sample) {
			s.Who.TokenHolders = []access.Account{{User: record.User{ID: user}, Posts: []record.Post{{Unit: "bureau"}}}}
		}
	}

	system := func(s *sample) {
		asSystem(record.ScopeAnswer)(s)
		s.Who.Posts = nil
	}
	corrected := func(s *sample) {
		s.correctors = []procedure.Corrector{{User: "li", Role: procedure.DepartmentClerk, Fields: []string{"amount"}}}
	}
	rule.gives(false, "the holder")
	rule.gives(true, "a party", userIsParty)
	rule.gives(false, "a party whom the stage admits", userIsParty, func(s *sample) { s.stage.Excludes = nil })
	rule.gives(true, "the applicant", func(s *sample) { s.Case.Initiator = "li" })
	rule.gives(true, "a second post in the applying unit", func(s *sample) {
		s.Who.Posts = append(s.Who.Posts, record.Post{Unit: "bureau"})
	})
	rule.gives(false, "the stage is in the applying unit", func(s *sample) { s.Case.Unit = "street" })
	rule.gives(false, "a deputy", asDeputy)
	rule.gives(true, "a party's deputy", userIsParty, asDeputy)
	rule.gives(false, "that deputy in his own post", userIsParty, asDeputy, func(s *sample) {
		s.task.Holder.Unit = "elsewhere"
	})
	rule.gives(true, "the applicant's colleague holds a person's token", heldBy("qian"))
	rule.gives(false, "that colleague holds a system's token", system, heldBy("qian"))
	rule.gives(true, "the applicant holds it", system, heldBy("sun"))
	rule.gives(false, "he holds it in his own stage", system, heldBy("sun"), func(s *sample) {
		s.stage.Seat.Where = procedure.AtFiler
	})
	rule.gives(true, "he has corrected what he reviews", corrected)
	rule.gives(false, "he has corrected something else", corrected, func(s *sample) {
		s.stage.Reviews = []string{"payee"}
	})
	rule.gives(false, "his correction is only proposed", func(s *sample) {
		s.Case.Correction = &procedure.PendingCorrection{By: s.Who.Actor()}
	})
}

func TestNobodyConfirmsHisOwnWork(t *testing.T) {
	t.Parallel()
	confirms := func(s *sample) { s.Proc.Stages[1].Confirms = []string{"review"} }
	rule := ruleOf(t, func(s *sample) bool { return s.checkTaskRecusal(*s.other) != nil }, officeAgreed, confirms)

	repeated := func(seq int64) func(*sample) {
		return func(s *sample) {
			s.Loaded.Tasks = append(s.Loaded.Tasks, record.Task{
				Stage:     "review",
				State:     record.TaskDone,
				ActorUser: "wang",
				Seq:       seq,
			})
		}
	}

	rule.gives(true, "he has answered")
	rule.gives(true, "his deputy has", func(s *sample) { s.task.ActorUser, s.task.ActorFor = "wu", "li" })
	rule.gives(false, "somebody else", asHead)
	rule.gives(false, "he was an added signer", taskOfSigner)
	rule.gives(false, "he has taken it back", taskReopened)
	rule.gives(false, "he has answered another stage", func(s *sample) { s.task.Stage = "accept" })
	rule.gives(false, "a colleague has answered since", repeated(3))
	rule.gives(true, "a colleague had answered before", repeated(1))
}

func TestWhoHasAnsweredForACommunityDoesNotJudgeItsElection(t *testing.T) {
	t.Parallel()
	election := func(s *sample) {
		s.task.Holder = procedure.Holder{Unit: "community", Role: procedure.ElectionCommittee}
		s.Proc.Stages[1].Excludes = []procedure.PartyKind{procedure.Electing}
	}
	rule := ruleOf(t, func(s *sample) bool { return s.checkTaskRecusal(*s.other) != nil }, election, officeAgreed)
	rule.gives(true, "he has moved to the street since")
	rule.gives(false, "he was an added signer", taskOfSigner)
	rule.gives(false, "he has taken it back", taskReopened)
	rule.gives(false, "he has answered for the street", func(s *sample) { s.task.Holder.Role = procedure.StreetOffice })
	rule.gives(false, "the task was handed to the street", func(s *sample) {
		s.task.Seat, s.task.Holder = new(s.task.Holder), s.other.Holder
	})
	rule.gives(false, "the stage does not judge", func(s *sample) { s.Proc.Stages[1].Excludes = nil })
}

func TestNoSignerFollowsAnAnswerThatTakesEffectAtOnce(t *testing.T) {
	t.Parallel()
	may := func(action procedure.Action) sampleRule[bool] {
		return ruleOf(t, func(s *sample) bool {
			return s.checkServerRules(procedure.Command{Action: action, Task: "review"}) == nil
		})
	}

	optional := func(s *sample) { s.stage.Optional = true }
	irrevocable := func(s *sample) { s.stage.Irrevocable = true }
	rule := may(procedure.ActAddAfter)
	rule.gives(false, "irrevocable", irrevocable)
	rule.gives(true, "optional", optional)
	rule.gives(true, "with a form", stageAsks("amount"))
	rule.gives(false, "optional with a form", optional, stageAsks("amount"))
	rule.gives(false, "a party adds nobody", userIsParty)
	may(procedure.ActAddBefore).gives(true, "a signer before it", irrevocable)
	may(procedure.ActRead).gives(true, "reading decides nothing", userIsParty)
}

func TestATargetIsOfALevelThatHasThePost(t *testing.T) {
	t.Parallel()
	street := &procedure.Addressee{Role: procedure.StreetOffice}
	department := &procedure.Addressee{Role: procedure.DepartmentClerk}
	for i, c := range []struct {
		to    *procedure.Addressee
		level procedure.Level
		user  string
		want  bool
	}{
		{to: nil, level: procedure.Community, user: "", want: true},
		{to: street, level: procedure.Street, user: "", want: true},
		{to: street, level: procedure.District, user: "", want: false},
		{to: street, level: procedure.District, user: "li", want: true},
		{to: department, level: procedure.District, user: "", want: true},
		{to: department, level: procedure.Street, user: "", want: false},
		{to: department, level: procedure.Community, user: "", want: false},
		{
			to:    &procedure.Addressee{Role: procedure.StreetOffice, Levels: []procedure.Level{procedure.Community}},
			level: procedure.Community,
			user:  "",
			want:  true,
		},
	} {
		err := checkTargetLevel(c.to, procedure.Command{Level: c.level, Target: &procedure.Holder{User: c.user}})
		require.Equal(t, c.want, err == nil, "row %d", i)
	}
}

func TestAMissingPostIsReassignedOnlyIfOneAnswerIsEnough(t *testing.T) {
	t.Parallel()
	code := func(action procedure.Action) sampleRule[string] {
		return ruleOf(t, func(s *sample) string {
			return codeOrNone(s.checkServerRules(procedure.Command{Action: action, Task: "review"}))
		})
	}
	missing := func(s *sample) { s.task.Holder.UnitName = "未设岗位" }
	cosigned := func(s *sample) { s.task.Sign = procedure.All }
	rule := code(procedure.ActTransfer)
	rule.gives("", "one signs", missing)
	rule.gives("", "any signs", missing, func(s *sample) { s.task.Sign = procedure.Any })
	rule.gives("transfer.cosigned", "all sign", missing, cosigned)
	rule.gives("", "the post exists", cosigned)
	code(procedure.ActSendBack).gives("", "another action", missing, cosigned)
}

func TestTheAuthorOfAnAmountDoesNotApproveIt(t *testing.T) {
	t.Parallel()
	wrote := func(s *sample) {
		s.Loaded.authors = []money.Author{
			{Field: "amount", By: procedure.Actor{User: "li", Role: procedure.DepartmentClerk}},
		}
	}
	rule := ruleOf(t, func(s *sample) bool { return s.checkTaskRecusal(*s.task) != nil }, wrote)
	rule.gives(true, "its author")
	rule.gives(true, "he has drafted it", func(s *sample) {
		s.Loaded.authors[0].By.User, s.Loaded.authors[0].By.Preparer = "sun", "li"
	})
	rule.gives(true, "in a resident's case", func(s *sample) { s.Case.InitiatorRole = procedure.Resident })
	rule.gives(false, "somebody else", asHead)
	rule.gives(false, "the stage approves something else", func(s *sample) { s.stage.Reviews = []string{"payee"} })
}
