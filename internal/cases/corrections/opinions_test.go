package corrections

import (
	"fmt"
	"testing"

	"gongzhi/internal/cases/casestest"
	"gongzhi/internal/procedure"
)

func TestWhichCorrectionsOfAnOpinionAreAccepted(t *testing.T) {
	t.Parallel()
	correct := func(right ...RightOpinion) sampleRule[string] {
		return ruleOf(t, func(s *sample) string {
			slips, err := s.findOpinionSlips(right)
			if err != nil {
				return procedure.AsError(err).Code
			}
			return fmt.Sprint(len(slips), " slip")
		}, officeAgreed)
	}

	written := func(s *sample) { s.Progress.Answers[0].Note = "同意" }
	attached := func(s *sample) { s.Progress.Answers[0].Files = []string{"scan"} }
	text, file := RightOpinion{Task: "review", Text: "原则同意"}, RightOpinion{Task: "review", WrongFiles: []string{"scan"}}
	rule := correct(text)
	rule.gives("1 slip", "another text", written)
	rule.gives("1 slip", "the answer has only a day", func(s *sample) { s.task.HappenedOn = casestest.InOctober(13) })
	rule.gives("correction.not_entered", "it has nothing")
	rule.gives("correction.not_entered", "it was taken back", written, taskReopened)
	rule.gives("correction.not_entered", "it is a resident's", written, func(s *sample) {
		s.Progress.Answers[0].Actor.Role = procedure.Resident
	})
	correct(text, text).gives("correction.twice", "twice", written)
	correct(file).gives("1 slip", "its file", attached)
	correct(file).gives("attachment.unknown", "another file", written)
	correct(RightOpinion{Task: "review", Text: " 同意 "}).gives("0 slip", "the same text", written)
	correct(RightOpinion{Task: "review"}).gives("opinion.required", "no text", written)
}

func TestTheLastRequiredFileIsReplacedAndNotJustRemoved(t *testing.T) {
	t.Parallel()
	rule := ruleOf(t, func(s *sample) bool {
		s.Stored = []procedure.Event{{Seq: 1}, {Seq: 2}}
		s.noteOpinions()
		return s.evidence != ""
	}, officeAgreed, answerIs(procedure.Paid), slipInReview(""))

	wrongAmong := func(files ...string) func(*sample) {
		return func(s *sample) { s.slip.entry.Files, s.slip.wrongFiles = files, files[:1] }
	}
	rule.gives(true, "the only file", wrongAmong("a"))
	rule.gives(false, "one of two", wrongAmong("a", "b"))
	rule.gives(false, "no file")
	rule.gives(false, "an optional file", wrongAmong("a"), func(s *sample) {
		s.slip.entry.Task.Answer = procedure.Agree
	})
}

func TestTheTitleOfAnOpinionNamesWhatCanBeCorrected(t *testing.T) {
	t.Parallel()
	withOpinion := func(s *sample) { s.slip.entry.Note = "属实" }
	withFile := func(s *sample) { s.slip.entry.Files = []string{"a"} }
	withDay := func(s *sample) { s.slip.entry.Task.HappenedOn = casestest.InOctober(13) }
	rule := ruleOf(t, func(s *sample) string { return opinionTitle(s.slip.entry) })

	rule.gives("发起的意见", "an opinion", withOpinion)
	rule.gives("发起的附件和办理日期", "a file and a day", withFile, withDay)
	rule.gives("发起的意见、附件和办理日期", "all three", withOpinion, withFile, withDay)
}
