package cases

import (
	"testing"

	"gongzhi/procedure"
)

func TestANoticeIsDeclaredVoidOnceIfTheCaseGoesBack(t *testing.T) {
	t.Parallel()
	goesBack := func(by string) func(*sample) {
		return func(s *sample) {
			var result procedure.PostedNotice
			result.Notice, result.Actor.User = "result", by
			s.Rework, s.noticeTexts = &procedure.Rework{}, map[string]procedure.NoticeRecord{}
			s.intake.Corrections.Retracted = func(procedure.Progress) []procedure.PostedNotice {
				return []procedure.PostedNotice{result}
			}
		}
	}

	posted := func(notice procedure.Posted) func(*sample) {
		return func(s *sample) { s.events = []procedure.Event{eventWithData(t, procedure.NoticePosted, notice)} }
	}
	rule := ruleOf(t, func(s *sample) bool {
		s.retractNotices()
		return len(s.Correction.Notices) == 1 && s.Correction.Notices[0].Retracts
	}, goesBack(""))
	rule.gives(true, "the result")
	rule.gives(true, "instead of its correction", func(s *sample) {
		s.Correction.Notices = []procedure.Posted{{Corrects: "result"}}
	})
	rule.gives(false, "the case does not go back", func(s *sample) { s.Rework = nil })
	rule.gives(false, "the procedure names none", func(s *sample) { s.intake.Corrections.Retracted = nil })
	rule.gives(false, "a person has posted it", goesBack("li"))
	rule.gives(false, "it is void already", posted(procedure.Posted{Corrects: "result", Retracts: true}))
	rule.gives(true, "it was only corrected", posted(procedure.Posted{Corrects: "result"}))
	rule.gives(true, "another is void", posted(procedure.Posted{Corrects: "roll", Retracts: true}))
}
