package grant

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/test/findingtest"
)

func september(day int) time.Time { return time.Date(2026, time.September, day, 2, 0, 0, 0, time.UTC) }

func listPosted(day int) procedure.Event {
	return procedure.NewEvent(procedure.NoticePosted, september(day), procedure.SystemEngine, "",
		procedure.Posted{What: NoticeList})
}

// upheld returns the events of a list that is displayed on 2 September, and falls on the 10th.
func upheld() []procedure.Event {
	answered := procedure.NewEvent(procedure.TaskAnswered, september(10), procedure.SystemEngine, "",
		procedure.Answered{Stage: Objections.Name, Answer: purchase.Hold, Amends: &procedure.Amends{}})
	answered.Fields = json.RawMessage(`{"answers": "甲未年检。"}`)
	left := procedure.NewEvent(procedure.StageLeft, september(10), procedure.SystemEngine, "",
		procedure.Left{Stage: Objections.Name, Answer: purchase.Hold})
	return []procedure.Event{listPosted(2), listPosted(4), answered, left, listPosted(14)}
}

func TestALetterBelongsToTheListThatWasDisplayed(t *testing.T) {
	t.Parallel()
	s, err := Fold(upheld())
	require.NoError(t, err)
	require.Len(t, s.Objections, 2, "a corrected list continues its round")

	require.Nil(t, s.Objections.Of(september(1)))
	require.Equal(t, "甲未年检。", s.Objections.Of(september(3)).Answer)
	require.True(t, s.Objections.Of(september(3)).Upheld)
	require.False(t, s.Objections.Of(september(11)).IsHandled(), "it waits for the next list")
}

func TestALetterNeedsAnAnswer(t *testing.T) {
	t.Parallel()
	f, c := Form{Version: Versions.Latest()}, contextOf(t, "2026-09-10")
	findingtest.Require(t, Check(f, Objections.Name, c).Findings)

	c.Objected = 2
	findingtest.Require(t, Check(f, Objections.Name, c).Findings, "block grant.unanswered answers: 2 件")

	f.Answers = "经核实，评分无误。"
	check := Check(f, Objections.Name, c)
	findingtest.Require(t, check.Findings)
	require.Equal(t, 2, check.Derived["objected"])
}

// An earlier release let letters stay unanswered. A correction is refused only for a finding that it adds.
func TestACallOfVersion1WithUnansweredLettersGoesOnAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	stored, c := neighbours(t), contextOf(t, "2026-09-10")
	stored.Version, c.Objected = 1, 2
	corrected := stored
	corrected.Title = "邻里公益创投"
	require.Equal(t, Check(stored, Objections.Name, c).Findings, Check(corrected, Objections.Name, c).Findings)

	require.Contains(t, Procedure().InVersion(1).Writable(Objections.Name), "answers")
	stored.Answers = "经核实，评分无误。"
	findingtest.Require(t, Check(stored, Objections.Name, c).Findings)
}

func TestTheFinalListSaysHowObjectionsWereDecided(t *testing.T) {
	t.Parallel()
	f, result := neighbours(t), procedure.Posted{What: NoticeResult}
	require.NotContains(t, noticeText(t, result, f), "异议")

	f.Objected = 1
	text := noticeText(t, result, f, upheld()...)
	require.Contains(t, text, "异议成立，原名单作废，已重新评审并公示。甲未年检。")
	require.Contains(t, text, "异议 1 件，处理后名单不变。")
}
