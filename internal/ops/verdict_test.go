package ops

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure/wording"
)

// TestMerge_How: it is written that a remedy came first only where the cause was still seen when it was carried out.
func TestMerge_How(t *testing.T) {
	t.Parallel()
	at := func(seconds int) *time.Time { m := nine.Add(time.Duration(seconds) * time.Second); return &m }
	for name, c := range map[string]struct {
		cured, missing *time.Time
		want           string
	}{
		"nothing was done":              {nil, nil, "原因已消除"},
		"done, and gone":                {at(30), nil, "处置后已恢复"},
		"done, and gone a while after":  {at(-7200), nil, "处置后已恢复"},
		"gone, and done in the silence": {at(-20), at(-40), "原因已消除"},
		"done, and gone in the silence": {at(-50), at(-40), "处置后已恢复"},
	} {
		i := Incident{
			ID:      "i",
			Kind:    Retrying,
			State:   Open,
			Cured:   c.cured,
			Missing: c.missing,
			Finding: Finding{Cause: "x"},
		}
		changes := Merge(Retrying, []Incident{i}, nil, nine.Add(time.Minute))
		if c.missing == nil {
			require.Equal(t, Open, changes[0].Incident.State, "%s: patience", name)
			changes = Merge(Retrying, []Incident{changes[0].Incident}, nil, nine.Add(2*time.Minute))
		}
		require.Equal(t, c.want, changes[0].Incident.How, name)
		require.Equal(t, c.want+"。", changes[0].History[0].Text, name)
	}

	over := Incident{ID: "i", Kind: Overdue, State: Resolved, Cured: at(0), Ended: at(0), Finding: Finding{Cause: "x"}}
	again := Merge(Overdue, []Incident{over}, []Finding{{Cause: "x", Since: *at(60)}}, *at(60))
	require.Nil(t, again[0].Incident.Cured, "what is opened again has not been cured")
}

// TestAct_Cured: only what was done counts, and only while it is open.
func TestAct_Cured(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		state State
		act   Act
		want  bool
	}{
		"done":           {Open, Act{What: RemedyResult, Cured: true}, true},
		"nothing done":   {Open, Act{What: RemedyResult}, false},
		"over meanwhile": {Resolved, Act{What: RemedyResult, Cured: true}, false},
		"ordered":        {Open, Act{What: ActRemedy}, false},
	} {
		c.act.At, c.act.Version = nine, 1
		change, err := Incident{State: c.state, Version: 1}.Act(c.act, Entry{})
		require.NoError(t, err, name)
		require.Equal(t, c.want, change.Incident.Cured != nil, name)
	}
}

// TestJudge: the cases that the server's tests do not play.
func TestJudge(t *testing.T) {
	t.Parallel()
	seen := func(count int) Incident {
		return Incident{
			Kind:    Code,
			State:   Open,
			Count:   count,
			Seen:    nine,
			Finding: Finding{Sentence: wording.Sentence{Text: "程序出错，已停住"}},
		}
	}

	missed := seen(3)
	missed.Missing = &nine
	for name, c := range map[string]struct {
		look Look
		want Outcome
		text string
	}{
		"fewer cases": {
			look: Look{Remedy: Extend, Done: 2, Before: seen(3), After: seen(1), Swept: true},
			want: Stands,
			text: "已处置 2 件；原因尚未消除：程序出错，已停住。受影响的办件由 3 件减为 1 件。",
		},
		"nothing done, still there": {
			look: Look{Remedy: Urge, Before: seen(3), After: seen(3), Swept: true},
			want: Stands,
			text: "均未处置成功；原因尚未消除：程序出错，已停住。",
		},
		"missed already before": {
			look: Look{Remedy: Rewind, Done: 1, Before: missed, After: missed, Swept: true},
			want: Waiting,
			text: "已重试 1 件；该卡点自 09:00:00 起未再检出（早于本次处置）；因可能再次出现，09:01:00 后的检测（每分钟一次）仍未检出的，方视为消除。",
		},
		"recovered before the retry": {
			look: Look{Remedy: Rewind, Before: missed, After: missed, Swept: true},
			want: Waiting,
			text: "办件已恢复，无需重试；该卡点自 09:00:00 起未再检出（早于本次处置）；因可能再次出现，09:01:00 后的检测（每分钟一次）仍未检出的，方视为消除。",
		},
		"no retry, and still crashed": {
			look: Look{Remedy: Rewind, Before: seen(3), After: seen(3), Swept: true},
			want: Stands,
			text: "均未处置成功；原因尚未消除：程序出错，已停住。",
		},
		"the scheduled sweep has resolved it": {
			look: Look{Remedy: Extend, Done: 1, Before: seen(1), After: Incident{Kind: Code, State: Resolved}},
			want: Mended,
			text: "原因已消除：09:00:00 检测时仍存在，处置后未再检出。",
		},
		"another incident beside one that stands": {
			look: Look{Remedy: Extend, Done: 1, Before: seen(1), After: seen(1), Swept: true, Other: &Incident{}},
			want: Stands,
			text: "已处置 1 件；原因尚未消除：程序出错，已停住。",
		},
	} {
		v := c.look.Judge()
		require.Equal(t, c.want, v.Outcome, name)
		require.Equal(t, c.text, v.Text, name)
		if v.Outcome == Waiting {
			require.Equal(t, nine.Add(time.Minute), *v.Until, name)
		} else {
			require.Nil(t, v.Until, name)
		}
	}
}
