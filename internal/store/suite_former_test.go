package store_test

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/ops"
	"gongzhi/internal/polls/consent"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// formerEvents are from the record of a vote as the first release wrote it: notices and waits that do not
// say what they are.
//
//go:embed testdata/former.jsonl
var formerEvents []byte

// former is the record of a running vote of the first release.
func former(t *testing.T, change func([]procedure.Event)) *storetest.Script {
	t.Helper()
	s := &storetest.Script{}
	for line := range bytes.Lines(formerEvents) {
		var e procedure.Event
		require.NoError(t, json.Unmarshal(line, &e))
		e.Seq = int64(len(s.Events) + 1)
		s.Events = append(s.Events, e)
		s.Number, s.Next = e.Case, e.At.Add(time.Hour)
	}
	change(s.Events)
	return s
}

// A vote that was running when its notices and waits did not say yet what they are is watched over like any other.
func testOpsFormer(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := former(t, func([]procedure.Event) {})
	storetest.AppendAll(t, b, s)
	notices, err := b.CaseNotices(t.Context(), s.Number)
	require.NoError(t, err)
	require.Len(t, notices, 1)
	require.Equal(t, consent.NoticeRoll, notices[0].What)
	require.Equal(t, calendar.Days(15), *notices[0].Least, "as the figures of the case say")
	require.Equal(t, "业主大会和业主委员会指导规则（建房〔2009〕274号）：业主身份、面积核定后，在首次会议 15 日前公示", notices[0].Basis.Text)
	waits, err := b.CaseWaits(t.Context(), s.Number)
	require.NoError(t, err)
	require.Len(t, waits, 2)
	for _, w := range waits {
		require.True(t, w.Outside, w.AwaitedParty)
	}
	require.Empty(t, days(t, b, storetest.Everything, record.SpellFilter{
		From: calendar.Date{Year: 2026, Month: 9, Day: 1},
		To:   calendar.Date{Year: 2026, Month: 12, Day: 1},
	}), "nobody was slow")

	look := func() []ops.Finding {
		found, err := ops.ClockDetector{Displays: b.Reader(), Procedures: onlyVotes}.Detect(t.Context(), s.Next)
		require.NoError(t, err)
		return found
	}
	silent, err := ops.SilentDetector{Items: b.Reader()}.Detect(t.Context(), s.Next.AddDate(1, 0, 0))
	require.NoError(t, err)
	require.Empty(t, silent)
	s.Add(procedure.StageEntered, procedure.SystemEngine, "", procedure.Entered{
		Stage: consent.Scheme.Name,
		Title: "方案",
		Round: 1,
	})
	storetest.AppendAll(t, b, s)
	require.Empty(t, look(), "the roll was shown, for long enough")
	s.Add(procedure.ClockStarted, procedure.SystemEngine, "", procedure.Clocked{
		Clock:    voting.VotingClock,
		Title:    "表决期",
		Deadline: calendar.Deadline{Anchor: s.Next},
	})
	storetest.AppendAll(t, b, s)
	list := look()
	require.Len(t, list, 1)
	require.Contains(t, list[0].Sentence.Text, "表决公告未按时公布，「表决期」已开始")
}

// One that hung too briefly is still found.
func testOpsFormerShort(t *testing.T, b storetest.Bundle) {
	storetest.SaveTree(t, b)
	s := former(t, func(list []procedure.Event) {
		i := slices.IndexFunc(list, func(e procedure.Event) bool { return e.Type == procedure.NoticePosted })
		list[i].Data = bytes.Replace(list[i].Data, []byte(`"until":"2026-09-22"`), []byte(`"until":"2026-09-21"`), 1)
	})
	storetest.AppendAll(t, b, s)
	found, err := ops.ClockDetector{Displays: b.Reader(), Procedures: onlyVotes}.Detect(t.Context(), s.Next)
	require.NoError(t, err)
	require.Len(t, found, 1)
	require.Contains(t, found[0].Sentence.Text, "：清册公示」公示仅 14 日，少于 15 日")
}

func onlyVotes() []procedure.Procedure { return []procedure.Procedure{consent.Procedure()} }
