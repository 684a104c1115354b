package departure

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/elections/committee"
	"gongzhi/internal/elections/election"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/hook"
	"gongzhi/rules"
)

func TestExamine(t *testing.T) {
	t.Parallel()
	today := calendar.Date{Year: 2027, Month: 3, Day: 22}
	for name, test := range map[string]struct {
		stage  string
		change func(*Form, *Context)
		code   string // of the only thing that is wrong; empty: nothing is
	}{
		"a letter": {stage: "", change: func(*Form, *Context) {}, code: ""},
		"no cause": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Cause = "" },
			code:   "form.required",
		},
		"somebody who does not sit": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Name = "丁" },
			code:   "committee.member",
		},
		"it is under way": {
			stage:  "",
			change: func(_ *Form, c *Context) { c.Running = map[string]string{"甲": "XW-ZZ-2027-001"} },
			code:   "departure.running",
		},
		"tomorrow": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Day = today.AddDays(1) },
			code:   "departure.day",
		},
		"no paper": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Proof = "" },
			code:   "departure.proof",
		},
		"another number of members": {
			stage:  "",
			change: func(f *Form, _ *Context) { f.Serving = 5 },
			code:   "committee.serving",
		},
		"accepted": {stage: "adopt", change: func(*Form, *Context) {}, code: "departure.adopted"},
		"a space hides no running case": {
			stage:  "",
			change: func(f *Form, c *Context) { f.Name, c.Running = "甲 ", map[string]string{"甲": "XW-ZZ-2027-001"} },
			code:   "departure.running",
		},
		"as many as on the roll": {
			stage:  "adopt",
			change: func(_ *Form, c *Context) { c.Rolls = committee.Rolls{rules.ResidentReps: {Voters: 60}} },
			code:   "departure.adopted",
		},
		"fewer than on the roll": {
			stage:  "adopt",
			change: func(_ *Form, c *Context) { c.Rolls = committee.Rolls{rules.ResidentReps: {Voters: 90}} },
			code:   "committee.electorate",
		},
		"more residents than voters": {
			stage: "adopt",
			change: func(f *Form, c *Context) {
				f.Body, c.Rolls = rules.Residents, committee.Rolls{rules.AllVoters: {Voters: 50}}
			},
			code: "departure.adopted",
		},
		"nobody has met": {
			stage:  "adopt",
			change: func(f *Form, _ *Context) { f.Body = "" },
			code:   "form.required",
		},
		"they met before the letter": {
			stage:  "adopt",
			change: func(f *Form, _ *Context) { f.Held = f.Day.AddDays(-1) },
			code:   "departure.held",
		},
		"more came than could": {
			stage:  "adopt",
			change: func(f *Form, _ *Context) { f.Present = 61 },
			code:   "departure.meeting",
		},
		"less than two thirds": {
			stage:  "adopt",
			change: func(f *Form, _ *Context) { f.Present = 39 },
			code:   "departure.quorum",
		},
		"half of them": {
			stage:  "adopt",
			change: func(f *Form, _ *Context) { f.Yes = 20 },
			code:   "departure.result",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			form := Form{
				Version:   election.MidtermVersions.Latest(),
				Community: "0201",
				Name:      "甲",
				Cause:     Resignation,
				Day:       today.AddDays(-20),
				Proof:     "书面辞职",
				Serving:   2,
				Held:      today,
				Meeting:   rules.Meeting{Body: rules.Representatives, Eligible: 60, Present: 40, Yes: 21},
			}

			against := Context{
				Context: committee.Context{
					Today: today,
					Committee: committee.Committee{
						Election: "XW-XJ-2026-001",
						Members:  []election.Member{{Name: "甲"}, {Name: "乙"}},
					},
				},
			}

			test.change(&form, &against)
			found := Examine(form, test.stage, against)
			if test.code == "" {
				require.Empty(t, found)
				return
			}

			if found[0].Doubt { // the result of the meeting follows
				found = found[:len(found)-1]
			}
			require.Len(t, found, 1)
			require.Equal(t, test.code, found[0].Code)
		})
	}
}

// The street sees the notice before it hangs: who follows whom depends on how many are left.
func TestAnnounce(t *testing.T) {
	t.Parallel()
	facts, err := json.Marshal(Facts{Title: "潮声社区居民委员会成员职务终止", Street: "望潮街道办事处", Cause: Resignation, Serving: 5})
	require.NoError(t, err)
	on := hook.NoticeInputs{Figures: map[string]int64{"committee_least": 5, "vacancy": 3}}
	hung, err := Intake(nil).Announce(facts, Change.Name, procedure.Publish, on)
	require.NoError(t, err)
	require.Len(t, hung, 1)
	require.Contains(t, hung[0].Text, "现有成员 4 人，不足 5 人，须在 3 个月内补选")
	hung, err = Intake(nil).Announce(facts, Adopt.Name, procedure.Submit, on)
	require.NoError(t, err)
	require.Empty(t, hung)
}

func TestTheStreetVerifiesAnOldLetterAndAMeetingThatNoRollConfirms(t *testing.T) {
	t.Parallel()
	written := calendar.Date{Year: 2027, Month: 3, Day: 22}
	against := Context{
		Context: committee.Context{Figures: map[string]int64{"resignation": 6}, Today: written.AddMonths(6)},
	}
	form := Form{Cause: Resignation, Day: written}
	require.Empty(t, form.doubt("", against))
	against.Today = against.Today.AddDays(1)
	require.Contains(t, form.doubt("", against), "已满 6 个月")
	require.Empty(t, Form{Cause: Death, Day: written}.doubt("", against))

	meet := func(body rules.Body, eligible, yes int64) string {
		form.Meeting = rules.Meeting{Body: body, Eligible: eligible, Present: eligible, Yes: yes}
		return form.doubt(Adopt.Name, against)
	}
	require.Empty(t, meet(rules.Households, 3, 3), "the community has no roll at all")
	against.Rolls = committee.Rolls{rules.AllVoters: {Voters: 1000}}
	require.Contains(t, meet(rules.Households, 3, 3), "无法核对应到 3 人")
	require.Empty(t, meet(rules.Households, 3, 1), "the member stays")
	require.Contains(t, meet(rules.Residents, 999, 999), "应到 999 人，少于")
	require.Empty(t, meet(rules.Residents, 1000, 1000))
}

func TestOnlyAnAcceptedResignationGoesOn(t *testing.T) {
	t.Parallel()
	next := func(present, yes int64) string {
		meeting := rules.Meeting{Body: rules.Households, Eligible: 100, Present: present, Yes: yes}
		return Form{Meeting: meeting}.describeNext(Adopt.Name)
	}
	require.Empty(t, next(60, 40))
	require.Contains(t, next(60, 4), "本办件结束")
	require.Contains(t, next(40, 40), "重新召开")
}

func TestAMeetingWithAQuorumStatesItsVotesInFavour(t *testing.T) {
	t.Parallel()
	const meeting = `{"day": "2027-03-02", "body": "representatives", "held": "2027-03-15", "eligible": 60, `
	against := Context{Context: committee.Context{Today: calendar.Date{Year: 2027, Month: 3, Day: 22}}}

	for figures, want := range map[string]string{
		`"present": 40}`:           "form.required",
		`"present": 40, "yes": 0}`: "departure.result",
		`"present": 39}`:           "departure.quorum",
	} {
		f, err := Parse([]byte(meeting + figures))
		require.NoError(t, err)

		found := Examine(f, Adopt.Name, against)
		require.Len(t, found, 1, figures)
		require.Equal(t, want, found[0].Code, figures)
	}
}
