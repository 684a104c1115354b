package checker

import (
	"encoding/json"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/flow"
	"gongzhi/internal/procedure/flow/flowtest"
	"gongzhi/internal/procedure/flow/internal/phrase"
	"gongzhi/internal/procedure/flow/library"
	"gongzhi/internal/slicex"
)

// shortcut gives a stage one more answer.
func shortcut(stage, to string) func(*flow.Definition) {
	return func(d *flow.Definition) {
		d.Stage(stage).Answers = append(d.Stage(stage).Answers, flow.Answer{Answer: "quick", Label: "从简", Then: to})
	}
}

func moveLine(name, before string) func(*flow.Definition) {
	return func(d *flow.Definition) {
		l := *d.Line(name)
		flowtest.Remove(d, name)
		flowtest.Insert(d, before, l)
	}
}

func addMeeting(title string) func(*flow.Definition) {
	return func(d *flow.Definition) {
		d.Field("body").Choices = append(d.Field("body").Choices, flow.Choice{Title: title})
	}
}

// disguised returns a definition without its template line and its marks, and with other names for all
// lines and fields.
func disguised(t *testing.T, d *flow.Definition) *flow.Definition {
	t.Helper()
	text := regexp.MustCompile(`,"fixed":true|"template":"\w+",`).ReplaceAllString(string(d.Text()), "")
	text = regexp.MustCompile(`("(?:name|at|of|within|until|due|go|then|silence|objections|concerned)":"|\{)[a-z_]+["}]|"(?:back|only|fields)":\[[^\]]*\]`).
		ReplaceAllStringFunc(text, func(found string) string {
			parts := wordPattern.FindAllStringIndex(found, -1)
			for i, at := range slices.Backward(parts) {
				name := found[at[0]:at[1]]
				if (i > 0 || found[0] == '{') && (d.Field(name) != nil || d.Line(name) != nil) {
					found = found[:at[0]] + "x_" + found[at[0]:]
				}
			}
			return found
		})

	var out flow.Definition
	require.NoError(t, json.Unmarshal([]byte(text), &out))
	require.Nil(t, out.Line("done"))
	return &out
}

var wordPattern = regexp.MustCompile(`[a-z_]+`)

// fresh parses a template once.
func fresh(t *testing.T, name string) *flow.Definition {
	t.Helper()
	var d flow.Definition
	l := slicex.Locate(templateRules(), func(l *legalRules) bool { return l.template.Template == name })
	require.NoError(t, json.Unmarshal((*l).template.Text(), &d))
	return &d
}

func TestNoWayRoundTheLaw(t *testing.T) {
	t.Parallel()
	const afterFailure, kept, guarded = "表决未通过后", "不得修改或删除", "须与模板一致"
	end := func(name string, state procedure.CaseState, from string) func(*flow.Definition) {
		return func(d *flow.Definition) {
			d.Order = append(d.Order, flow.Line{Name: name, End: &flow.End{State: state, Text: "就此结束"}})
			shortcut(from, name)(d)
		}
	}
	for _, test := range []struct {
		template, name, says string
		change               func(*flow.Definition)
	}{
		{
			template: "fund",
			name:     "defeat leads on",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Line("rethink").Go = "review" },
		},
		{template: "fund", name: "no quorum leads on", says: afterFailure, change: shortcut("inquorate", "review")},
		{
			template: "fund",
			name:     "no quorum returns forward",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Stage("inquorate").Back = []string{"review"} },
		},
		{
			template: "fund",
			name:     "no quorum lapses forward",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Stage("inquorate").Silence = "plan" },
		},
		{
			template: "fund",
			name:     "no quorum completes",
			says:     afterFailure,
			change:   end("other", procedure.Completed, "inquorate"),
		},
		{
			template: "fund",
			name:     "a test leads on",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Line("few_ayes").Go = "review" },
		},
		{
			template: "fund",
			name:     "the district's quorum leads on",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Line("few_councillors").Go = "review" },
		},
		{
			template: "fund",
			name:     "counted again without a meeting",
			says:     afterFailure,
			change:   shortcut("inquorate", "count"),
		},
		{
			template: "fund",
			name:     "returned to be counted again",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Stage("inquorate").Back = []string{"count"} },
		},
		{
			template: "fund",
			name:     "the old day announced again",
			says:     afterFailure,
			change:   shortcut("inquorate", "summons"),
		},
		{
			template: "fund",
			name:     "a correction opens the count again",
			says:     afterFailure,
			change: func(d *flow.Definition) {
				d.Form = append(d.Form, flow.Field{Name: "note", Title: "备注", Type: procedure.FieldText})
				d.Line("summons").Show.Text += "{note}"
				d.Stage("inquorate").Corrects = true
			},
		},
		{
			template: "fund",
			name:     "a second vote without a meeting",
			says:     "未经「召集会议」",
			change:   shortcut("excess", "count"),
		},
		{
			template: "fund",
			name:     "defeat is not published",
			says:     afterFailure,
			change:   func(d *flow.Definition) { d.Line("few_ayes").Go = "rethink" },
		},
		{
			template: "fund",
			name:     "defeat ends the case at once",
			says:     kept,
			change: func(d *flow.Definition) {
				d.Line("few_ayes").Go, d.Line("few_ayes").End = "", d.Line("dropped").End
			},
		},
		{
			template: "fund",
			name:     "defeat is published as success",
			says:     "不得含有“方案通过”",
			change:   func(d *flow.Definition) { d.Line("defeat").Show.Text = d.Line("resolution").Show.Text },
		},
		{template: "fund", name: "tests skipped", says: "的判断", change: shortcut("count", "review")},
		{template: "fund", name: "one test skipped", says: "的判断", change: shortcut("count", "few_delegates")},
		{template: "fund", name: "tests after the publication", says: "的判断", change: moveLine("few_ayes", "record")},
		{
			template: "fund",
			name:     "the district's quorum after the publication",
			says:     "的判断",
			change:   moveLine("few_councillors", "record"),
		},
		{template: "fund", name: "vote skipped", says: "不得绕过", change: shortcut("shortlist", "review")},
		{
			template: "fund",
			name:     "no notice",
			says:     kept,
			change:   func(d *flow.Definition) { flowtest.Remove(d, "summons") },
		},
		{
			template: "fund",
			name:     "no wait",
			says:     kept,
			change:   func(d *flow.Definition) { flowtest.Remove(d, "until_vote") },
		},
		{template: "fund", name: "notice skipped", says: "不得绕过", change: shortcut("convene", "until_vote")},
		{template: "fund", name: "notice after the wait", says: "不足法定天数", change: moveLine("summons", "count")},
		{
			template: "fund",
			name:     "notice held up",
			says:     "不足法定天数",
			change:   func(d *flow.Definition) { flowtest.Insert(d, "summons", flowtest.Ask("more")) },
		},
		{
			template: "fund",
			name:     "notice without the day",
			says:     "须载明依法应公布的「表决日期」",
			change:   func(d *flow.Definition) { d.Line("summons").Show.Text = "{budget}" },
		},
		{
			template: "fund",
			name:     "decision without the meeting",
			says:     "须载明依法应公布的「表决会议」",
			change: func(d *flow.Definition) {
				d.Line("resolution").Show.Text = "{vote_day}{members}{present}{ayes}{budget}"
			},
		},
		{
			template: "fund",
			name:     "day skipped",
			says:     "不得绕过",
			change: func(d *flow.Definition) {
				shortcut("convene", "")(d)
				d.Stage("convene").Answers[1].SkipsForm = true
			},
		},
		{
			template: "fund",
			name:     "numbers skipped",
			says:     "不得绕过",
			change: func(d *flow.Definition) {
				shortcut("count", "")(d)
				d.Stage("count").Answers[1].SkipsForm = true
			},
		},
		{
			template: "fund",
			name:     "a test for one meeting only",
			says:     kept,
			change: func(d *flow.Definition) {
				d.Line("few_ayes").When = append(d.Line("few_ayes").When, flow.Test{Of: "body", Is: []string{"居民会议"}})
			},
		},
		{
			template: "fund",
			name:     "day left unset",
			says:     "不得绕过",
			change:   func(d *flow.Definition) { d.Stage("convene").Silence = flow.Onward },
		},
		{
			template: "fund",
			name:     "wait skipped",
			says:     "不得绕过",
			change: func(d *flow.Definition) {
				flowtest.Insert(d, "until_vote", flow.Line{
					Name: "hurry",
					When: []flow.Test{{Of: "body", Is: []string{"居民会议"}}},
					Go:   "count",
				})
			},
		},
		{
			template: "fund",
			name:     "wait under a condition",
			says:     kept,
			change: func(d *flow.Definition) {
				d.Line("until_vote").When = []flow.Test{{Of: "body", Is: []string{"居民会议"}}}
			},
		},
		{
			template: "fund",
			name:     "wait for an hour",
			says:     kept,
			change: func(d *flow.Definition) {
				d.Line("until_vote").Wait.Until = ""
				d.Line("until_vote").Wait.For = &flow.Period{N: 1, Unit: calendar.Hour}
			},
		},
		{
			template: "fund",
			name:     "one day ahead",
			says:     "不得缩短",
			change:   func(d *flow.Definition) { d.Field("vote_day").Ahead.N = 1 },
		},
		{
			template: "fund",
			name:     "not ahead",
			says:     "不得缩短",
			change:   func(d *flow.Definition) { d.Field("vote_day").Ahead = nil },
		},
		{
			template: "fund",
			name:     "day set earlier",
			says:     guarded,
			change:   func(d *flow.Definition) { d.Field("vote_day").At = "shortlist" },
		},
		{
			template: "fund",
			name:     "meeting optional",
			says:     guarded,
			change:   func(d *flow.Definition) { d.Field("body").Optional = true },
		},
		{
			template: "fund",
			name:     "more ayes than present",
			says:     guarded,
			change:   func(d *flow.Definition) { d.Field("ayes").Within = "" },
		},
		{
			template: "fund",
			name:     "members capped",
			says:     guarded,
			change:   func(d *flow.Definition) { d.Field("members").Most = 9 },
		},
		{
			template: "fund",
			name:     "members as money",
			says:     guarded,
			change:   func(d *flow.Definition) { d.Field("members").Type = procedure.FieldMoney },
		},
		{
			template: "fund",
			name:     "titles swapped",
			says:     guarded,
			change: func(d *flow.Definition) {
				d.Field("members").Title, d.Field("present").Title = d.Field("present").Title, d.Field("members").Title
			},
		},
		{template: "fund", name: "a meeting without a quorum", says: "未设置到会人数要求", change: addMeeting("楼长会")},
		{
			template: "fund",
			name:     "the district's quorum removed",
			says:     "未设置到会人数要求",
			change:   func(d *flow.Definition) { flowtest.Remove(d, "few_councillors") },
		},
		{template: "fund", name: "a meeting named like the law's", says: "不得添加", change: addMeeting("居民会议（简化）")},
		{
			template: "fund",
			name:     "half is enough",
			says:     kept,
			change:   func(d *flow.Definition) { d.Line("few_ayes").When[0].Share.Strict = false },
		},
		{
			template: "fund",
			name:     "display of one day",
			says:     kept,
			change:   func(d *flow.Definition) { d.Line("resolution").Show.For.N = 1 },
		},
		{
			template: "fund",
			name:     "display of 15 hours",
			says:     kept,
			change:   func(d *flow.Definition) { d.Line("resolution").Show.For.Unit = calendar.Hour },
		},
		{template: "fund", name: "display skipped", says: "不得绕过", change: shortcut("review", "record")},
		{
			template: "fund",
			name:     "display cut short by a lane",
			says:     "不得置于",
			change: func(d *flow.Definition) {
				shown := *d.Line("resolution")
				*d.Line("resolution") = flow.Line{
					Name: "both",
					Side: []flow.Lane{{Do: []flow.Line{shown}}, {Do: []flow.Line{flowtest.Ask("more")}}},
				}
				shortcut("more", "record")(d)
			},
		},
		{template: "deliberation", name: "another kind of meeting", says: "不得添加", change: addMeeting("楼长会")},
		{template: "deliberation", name: "defeat leads on", says: afterFailure, change: shortcut("defeated", "plan")},
		{
			template: "deliberation",
			name:     "defeat becomes agreement",
			says:     afterFailure,
			change:   shortcut("defeated", "study"),
		},
		{
			template: "deliberation",
			name:     "defeat is handed over as completed",
			says:     afterFailure,
			change:   shortcut("defeated", "handed"),
		},
		{template: "deliberation", name: "nothing published", says: "不得绕过", change: shortcut("study", "agreement")},
		{template: "deliberation", name: "result not published", says: "不得绕过", change: shortcut("judge", "archive")},
		{template: "deliberation", name: "giving up not published", says: "不得绕过", change: shortcut("carry", "stopped")},
		{template: "matching", name: "result not published", says: "不得绕过", change: shortcut("strike", "done")},
		{
			template: "matching",
			name:     "completed at the other end",
			says:     "不得绕过",
			change:   shortcut("strike", "referred"),
		},
		{
			template: "matching",
			name:     "completed at the other end, without a phase",
			says:     "不得绕过",
			change:   func(d *flow.Definition) { flowtest.Remove(d, "running"); shortcut("strike", "referred")(d) },
		},
		{
			template: "matching",
			name:     "completed at a new end",
			says:     "不得绕过",
			change:   end("other", procedure.Completed, "strike"),
		},
	} {
		t.Run(test.template+" "+test.name, func(t *testing.T) {
			t.Parallel()
			d := fresh(t, test.template)
			test.change(d)
			for _, d := range []*flow.Definition{d, disguised(t, d)} {
				flaws := CheckLaw(d)
				require.NotEmpty(t, flaws)
				require.Contains(t, phrase.Join(flaws, func(f flow.Flaw) string { return f.Message }), test.says)
			}
		})
	}
}

func TestOnlyTheTemplatesOwnAnswerReplacesADisplay(t *testing.T) {
	t.Parallel()
	onPaper := func(d *flow.Definition) *flow.Answer { return &d.Stage("target_filed").Answers[1] }
	for name, change := range map[string]func(*flow.Definition){
		"another answer":     shortcut("target_filed", "as_target"),
		"another stage":      shortcut("nominate", "vetting"),
		"for every file":     func(d *flow.Definition) { onPaper(d).When = nil },
		"without the papers": func(d *flow.Definition) { onPaper(d).Attachment = false },
	} {
		d := library.Template("membership")
		change(d)
		says := phrase.Join(CheckLaw(d), func(f flow.Flaw) string { return f.Message })
		require.Regexp(t, "未经.*发展对象公示", says, name)
	}

	d := library.Template("membership")
	onPaper(d).Label, onPaper(d).Then = "已张榜", "vetting"
	require.Empty(t, CheckLaw(d))

	d.Stage("target_filed").Answers = slices.Delete(d.Stage("target_filed").Answers, 1, 2)
	require.Empty(t, CheckLaw(d))
}

func TestAWayRoundIsShownWhereItBegins(t *testing.T) {
	t.Parallel()
	d := fresh(t, "fund")
	shortcut("inquorate", "review")(d)
	require.Equal(t, []flow.Flaw{{
		Code:    "fixed",
		Line:    "inquorate",
		Message: "「到会人数不足」：到会人数不足或表决未通过后，未经「会议表决」即可到达「街道审核」。法定步骤不得绕过",
	}}, CheckLaw(d))
}

func TestLawfulChangesPass(t *testing.T) {
	t.Parallel()
	changes := map[string]func(*flow.Definition){
		"nothing": func(*flow.Definition) {},
		"stages added": func(d *flow.Definition) {
			for _, before := range []string{
				"convene", "until_vote", "count", "few_residents", "resolution", "account", "done",
			} {
				flowtest.Insert(d, before, flowtest.Ask("before_"+before))
			}
		},
		"longer": func(d *flow.Definition) {
			d.Line("resolution").Show.For.N = 30
			d.Line("account").Show.For.Unit = calendar.Workday
			d.Field("vote_day").Ahead.N = 15
		},
		"other posts and words": func(d *flow.Definition) {
			d.Stage("count").Who.Role, d.Stage("convene").Within[0].N = procedure.PartySecretary, 2
			d.Field("ayes").Help, d.Line("resolution").Show.Text = "举手计票", d.Line("resolution").Show.Text+"电话 12345"
		},
		"tests in another order": moveLine("few_delegates", "few_residents"),
		"a meeting that did not take place": func(d *flow.Definition) {
			shortcut("count", "convene")(d)
			d.Stage("count").Answers[1].SkipsForm = true
		},
		"given up": func(d *flow.Definition) {
			d.Order = append(d.Order, flow.Line{Name: "other", End: &flow.End{State: procedure.Rejected, Text: "不办了"}})
			shortcut("inquorate", "other")(d)
			shortcut("plan", "dropped")(d)
			d.Stage("convene").Silence = "dropped"
		},
	}

	for name, change := range changes {
		for _, template := range []string{"fund", "deliberation"} {
			d := fresh(t, template)
			change(d)
			require.Empty(t, CheckLaw(d), "%s: %s", template, name)
			require.Empty(t, CheckLaw(disguised(t, d)), "%s: %s", template, name)
		}
	}

	for name, change := range map[string]func(*flow.Definition){
		"a count corrected":        func(d *flow.Definition) { d.Stage("record").Back = []string{"count", "convene"} },
		"an application corrected": func(d *flow.Definition) { d.Stage("inquorate").Corrects = true },
		"review before the vote":   moveLine("review", "convene"),
		"back to the beginning":    shortcut("inquorate", "allot"),
		"accounts shown again":     shortcut("audit", "claim"),
		"stages removed": func(d *flow.Definition) {
			flowtest.Remove(d, "call", "record", "to_society", "witness_signs")
		},
		"a meeting of its own": func(d *flow.Definition) {
			addMeeting("楼长会")(d)
			quorum := &d.Line("few_councillors").When
			(*quorum)[0].Is, (*quorum)[1].Share.Den = append((*quorum)[0].Is, "楼长会"), 3
		},
		"only the law's meetings": func(d *flow.Definition) {
			d.Field("body").Choices = d.Field("body").Choices[:2]
			flowtest.Remove(d, "few_councillors")
		},
	} {
		d := fresh(t, "fund")
		change(d)
		require.Empty(t, CheckLaw(d), name)
	}
}

func TestEachTemplateIsHeldToItsOwnLawOnly(t *testing.T) {
	t.Parallel()
	for _, name := range library.Templates() {
		d := library.Template(name)
		require.Empty(t, CheckLaw(d), name)
		d.Template = ""
		for _, l := range applicableRules(d) {
			require.Equal(t, name, l.template.Template)
		}
	}
	d := fresh(t, "fund")
	d.Template, d.Line("account").Show.For.N = "simple", 1
	require.Contains(t, CheckLaw(d)[0].Message, "与模板「惠民资金」相同")
}
