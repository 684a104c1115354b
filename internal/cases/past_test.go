package cases

import (
	"testing"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
)

func TestOnlyThePostThatEnteredAValueCorrectsIt(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		_, no := s.CorrectorOf(s.Entries[0], "金额")
		return no == nil
	}, officeAgreed)
	inReview := func(isOpinion bool) func(*sample) {
		return func(s *sample) {
			s.Entries[0] = Entry{Event: s.Progress.Answers[0].Event, Task: *s.task, IsOpinion: isOpinion}
		}
	}
	answer := inReview(false)
	personal := func(s *sample) { s.Case.Confined = true }
	byResident := func(s *sample) { s.Entries[0].Actor.Role = procedure.Resident }
	named := func(s *sample) { s.task.Holder.User = "sun" }
	substitute := func(s *sample) { s.substitutes = map[string]procedure.Holder{"review": s.other.Holder} }
	rule.gives(true, "the filing post", asFilersColleague)
	rule.gives(false, "the reviewer, of the filing")
	rule.gives(false, "a colleague, of a personal filing", personal, asFilersColleague)
	rule.gives(true, "its filer", personal, asFiler)
	rule.gives(true, "its filer, of his own answer", personal, named, answer, asFiler, func(s *sample) {
		s.stage.Seat.Where = procedure.AtFiler
	})
	rule.gives(true, "its reviewer, of the review", personal, answer)
	rule.gives(false, "the filer, of the review", answer, asFiler)
	rule.gives(false, "a recused reviewer", answer, userIsParty)
	rule.gives(true, "his substitute", answer, substitute, asHead)
	rule.gives(false, "the substitute, of the opinion", inReview(true), substitute, asHead)
	rule.gives(true, "he was handed the task", taskHandedOn, answer)
	rule.gives(true, "the post that handed it on", taskHandedOn, answer,
		asUser("wang", "next street", procedure.StreetOffice))
	rule.gives(true, "the first post, for a resident", byResident)
	rule.gives(false, "a later post", byResident, asHead)
	rule.gives(false, "an added signer", byResident, taskOfSigner)
	rule.gives(false, "the resident", byResident, asUser("resident", "", procedure.Resident))
	rule.gives(false, "nobody has taken over yet", byResident, func(s *sample) { s.Loaded.Tasks = nil })
	rule.gives(true, "the post that took over from a system", asHead, func(s *sample) {
		s.Entries[0].Task = record.Task{ID: "call", Stage: "decide", Holder: procedure.Holder{Role: procedure.Service}}
	})
}

func TestWhichEntriesAreBehindAField(t *testing.T) {
	t.Parallel()
	entered := func(filed, reviewed string) func(*sample) {
		return func(s *sample) {
			s.Entries[0].Fields = []byte(filed)
			answer := procedure.Event{Seq: 2, Fields: []byte(reviewed)}
			s.Entries = append(s.Entries, Entry{Event: answer, Task: *s.task})
		}
	}
	rule := ruleOf(t, func(s *sample) []int64 {
		return slicex.Map(s.EntriesOf("amount"), func(e Entry) int64 { return e.Seq })
	}, func(s *sample) { s.stage.EditsForm, s.stage.Writes = true, []string{"amount"} })

	rule.gives([]int64{1}, "the one that has written it", entered(`{"amount":1}`, `{"amount":1}`))
	rule.gives([]int64{2, 1}, "the latest of several first", entered(`{"amount":1}`, `{"amount":2}`))
	rule.gives([]int64{1, 2}, "those that could have, the earliest first", entered(`{}`, `{}`))
}
