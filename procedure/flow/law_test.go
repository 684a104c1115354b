package flow

import (
	"regexp"
	"slices"
	"testing"

	"encoding/json"

	"github.com/stretchr/testify/require"

	"gongzhi/calendar"
	"gongzhi/procedure"
)

func (d *Definition) remove(names ...string) {
	d.Order = slices.DeleteFunc(d.Order, func(l Line) bool { return slices.Contains(names, l.Name) })
}

// shortcut gives a stage one more answer.
func shortcut(stage, to string) func(*Definition) {
	return func(d *Definition) {
		d.Stage(stage).Answers = append(d.Stage(stage).Answers, Answer{Answer: "quick", Label: "从简", Then: to})
	}
}

func moveLine(name, before string) func(*Definition) {
	return func(d *Definition) {
		l := *d.Line(name)
		d.remove(name)
		d.insert(before, l)
	}
}

func addMeeting(title string) func(*Definition) {
	return func(d *Definition) { d.Field("body").Choices = append(d.Field("body").Choices, Choice{Title: title}) }
}

// disguised returns a definition without its template line and its marks, and with other names for all lines and fields.
func disguised(t *testing.T, d *Definition) *Definition {
	t.Helper()
	text := regexp.MustCompile(`,"fixed":true|"template":"\w+",`).ReplaceAllString(string(d.Text()), "")
	text = regexp.MustCompile(`("(?:name|at|of|within|until|due|go|then|silence|objections|concerned)":"|\{)[a-z_]+["}]|"(?:back|only|fields)":\[[^\]]*\]`).
		ReplaceAllStringFunc(text, func(found string) string {
			parts := wordPattern.FindAllStringIndex(found, -1)
			for i, at := range slices.Backward(parts) {
				if name := found[at[0]:at[1]]; (i > 0 || found[0] == '{') && (d.Field(name) != nil || d.Line(name) != nil) {
					found = found[:at[0]] + "x_" + found[at[0]:]
				}
			}
			return found
		})
	var out Definition
	require.NoError(t, json.Unmarshal([]byte(text), &out))
	require.Nil(t, out.Line("done"))
	return &out
}

var wordPattern = regexp.MustCompile(`[a-z_]+`)

// fresh parses a template once.
func fresh(t *testing.T, name string) *Definition {
	t.Helper()
	var d Definition
	l := findFirst(templateRules(), func(l *legalRules) bool { return l.template.Template == name })
	require.NoError(t, json.Unmarshal((*l).template.Text(), &d))
	return &d
}

func TestNoWayRoundTheLaw(t *testing.T) {
	t.Parallel()
	const afterFailure, kept, guarded = "表决没有通过以后", "不能改，也不能去掉", "须和模板一样"
	end := func(name string, state procedure.CaseState, from string) func(*Definition) {
		return func(d *Definition) {
			d.Order = append(d.Order, Line{Name: name, End: &End{State: state, Text: "就此结束"}})
			shortcut(from, name)(d)
		}
	}
	for _, c := range []struct {
		template, name, says string
		change               func(*Definition)
	}{
		{"fund", "defeat leads on", afterFailure, func(d *Definition) { d.Line("rethink").Go = "review" }},
		{"fund", "no quorum leads on", afterFailure, shortcut("inquorate", "review")},
		{"fund", "no quorum returns forward", afterFailure, func(d *Definition) { d.Stage("inquorate").Back = []string{"review"} }},
		{"fund", "no quorum lapses forward", afterFailure, func(d *Definition) { d.Stage("inquorate").Silence = "plan" }},
		{"fund", "no quorum completes", afterFailure, end("other", procedure.Completed, "inquorate")},
		{"fund", "a test leads on", afterFailure, func(d *Definition) { d.Line("few_ayes").Go = "review" }},
		{"fund", "the district's quorum leads on", afterFailure, func(d *Definition) { d.Line("few_councillors").Go = "review" }},
		{"fund", "counted again without a meeting", afterFailure, shortcut("inquorate", "count")},
		{"fund", "returned to be counted again", afterFailure, func(d *Definition) { d.Stage("inquorate").Back = []string{"count"} }},
		{"fund", "the old day announced again", afterFailure, shortcut("inquorate", "summons")},
		{"fund", "a correction opens the count again", afterFailure, func(d *Definition) {
			d.Form = append(d.Form, Field{Name: "note", Title: "备注", Type: procedure.FieldText})
			d.Line("summons").Show.Text += "{note}"
			d.Stage("inquorate").Corrects = true
		}},
		{"fund", "a second vote without a meeting", "不经过「召集会议」", shortcut("excess", "count")},
		{"fund", "defeat is not published", afterFailure, func(d *Definition) { d.Line("few_ayes").Go = "rethink" }},
		{"fund", "defeat ends the case at once", kept, func(d *Definition) { d.Line("few_ayes").Go, d.Line("few_ayes").End = "", d.Line("dropped").End }},
		{"fund", "defeat is published as success", "不能写“方案通过”", func(d *Definition) { d.Line("defeat").Show.Text = d.Line("resolution").Show.Text }},
		{"fund", "tests skipped", "的判断", shortcut("count", "review")},
		{"fund", "one test skipped", "的判断", shortcut("count", "few_delegates")},
		{"fund", "tests after the publication", "的判断", moveLine("few_ayes", "record")},
		{"fund", "the district's quorum after the publication", "的判断", moveLine("few_councillors", "record")},
		{"fund", "vote skipped", "不能绕过", shortcut("shortlist", "review")},
		{"fund", "no notice", kept, func(d *Definition) { d.remove("summons") }},
		{"fund", "no wait", kept, func(d *Definition) { d.remove("until_vote") }},
		{"fund", "notice skipped", "不能绕过", shortcut("convene", "until_vote")},
		{"fund", "notice after the wait", "不够法定的天数", moveLine("summons", "count")},
		{"fund", "notice held up", "不够法定的天数", func(d *Definition) { d.insert("summons", ask("more")) }},
		{"fund", "notice without the day", "须写上「表决日期」", func(d *Definition) { d.Line("summons").Show.Text = "{budget}" }},
		{"fund", "decision without the meeting", "须写上「由哪个会议表决」", func(d *Definition) {
			d.Line("resolution").Show.Text = "{vote_day}{members}{present}{ayes}{budget}"
		}},
		{"fund", "day skipped", "不能绕过", func(d *Definition) { shortcut("convene", "")(d); d.Stage("convene").Answers[1].SkipsForm = true }},
		{"fund", "numbers skipped", "不能绕过", func(d *Definition) { shortcut("count", "")(d); d.Stage("count").Answers[1].SkipsForm = true }},
		{"fund", "a test for one meeting only", kept, func(d *Definition) {
			d.Line("few_ayes").When = append(d.Line("few_ayes").When, Test{Of: "body", Is: []string{"居民会议"}})
		}},
		{"fund", "day left unset", "不能绕过", func(d *Definition) { d.Stage("convene").Silence = Onward }},
		{"fund", "wait skipped", "不能绕过", func(d *Definition) {
			d.insert("until_vote", Line{Name: "hurry", When: []Test{{Of: "body", Is: []string{"居民会议"}}}, Go: "count"})
		}},
		{"fund", "wait under a condition", kept, func(d *Definition) { d.Line("until_vote").When = []Test{{Of: "body", Is: []string{"居民会议"}}} }},
		{"fund", "wait for an hour", kept, func(d *Definition) {
			d.Line("until_vote").Wait.Until, d.Line("until_vote").Wait.For = "", &Period{N: 1, Unit: calendar.Hour}
		}},
		{"fund", "one day ahead", "不能缩短", func(d *Definition) { d.Field("vote_day").Ahead.N = 1 }},
		{"fund", "not ahead", "不能缩短", func(d *Definition) { d.Field("vote_day").Ahead = nil }},
		{"fund", "day set earlier", guarded, func(d *Definition) { d.Field("vote_day").At = "shortlist" }},
		{"fund", "meeting optional", guarded, func(d *Definition) { d.Field("body").Optional = true }},
		{"fund", "more ayes than present", guarded, func(d *Definition) { d.Field("ayes").Within = "" }},
		{"fund", "members capped", guarded, func(d *Definition) { d.Field("members").Most = 9 }},
		{"fund", "members as money", guarded, func(d *Definition) { d.Field("members").Type = procedure.FieldMoney }},
		{"fund", "titles swapped", guarded, func(d *Definition) {
			d.Field("members").Title, d.Field("present").Title = d.Field("present").Title, d.Field("members").Title
		}},
		{"fund", "a meeting without a quorum", "没有到会人数的要求", addMeeting("楼长会")},
		{"fund", "the district's quorum removed", "没有到会人数的要求", func(d *Definition) { d.remove("few_councillors") }},
		{"fund", "a meeting named like the law's", "不能加", addMeeting("居民会议（简化）")},
		{"fund", "half is enough", kept, func(d *Definition) { d.Line("few_ayes").When[0].Share.Strict = false }},
		{"fund", "display of one day", kept, func(d *Definition) { d.Line("resolution").Show.For.N = 1 }},
		{"fund", "display of 15 hours", kept, func(d *Definition) { d.Line("resolution").Show.For.Unit = calendar.Hour }},
		{"fund", "display skipped", "不能绕过", shortcut("review", "record")},
		{"fund", "display cut short by a lane", "不能放进", func(d *Definition) {
			shown := *d.Line("resolution")
			*d.Line("resolution") = Line{Name: "both", Side: []Lane{{Do: []Line{shown}}, {Do: []Line{ask("more")}}}}
			shortcut("more", "record")(d)
		}},
		{"deliberation", "another kind of meeting", "不能加", addMeeting("楼长会")},
		{"deliberation", "defeat leads on", afterFailure, shortcut("defeated", "plan")},
		{"deliberation", "defeat becomes agreement", afterFailure, shortcut("defeated", "study")},
		{"deliberation", "defeat is handed over as completed", afterFailure, shortcut("defeated", "handed")},
		{"deliberation", "nothing published", "不能绕过", shortcut("study", "agreement")},
		{"deliberation", "result not published", "不能绕过", shortcut("judge", "archive")},
		{"deliberation", "giving up not published", "不能绕过", shortcut("carry", "stopped")},
		{"matching", "result not published", "不能绕过", shortcut("strike", "done")},
		{"matching", "completed at the other end", "不能绕过", shortcut("strike", "referred")},
		{"matching", "completed at the other end, without a phase", "不能绕过", func(d *Definition) { d.remove("running"); shortcut("strike", "referred")(d) }},
		{"matching", "completed at a new end", "不能绕过", end("other", procedure.Completed, "strike")},
	} {
		t.Run(c.template+" "+c.name, func(t *testing.T) {
			t.Parallel()
			d := fresh(t, c.template)
			c.change(d)
			for _, d := range []*Definition{d, disguised(t, d)} {
				flaws := CheckLaw(d)
				require.NotEmpty(t, flaws)
				require.Contains(t, joinWords(flaws, func(f Flaw) string { return f.Message }), c.says)
			}
		})
	}
}

func TestAWayRoundIsShownWhereItBegins(t *testing.T) {
	t.Parallel()
	d := fresh(t, "fund")
	shortcut("inquorate", "review")(d)
	require.Equal(t, []Flaw{{Code: "fixed", Line: "inquorate",
		Message: "「到会人数不够」：到会人数不够或者表决没有通过以后，不经过「会议表决」就能走到「街道审核」。这是法律规定的，不能绕过"}}, CheckLaw(d))
}

func TestLawfulChangesPass(t *testing.T) {
	t.Parallel()
	changes := map[string]func(*Definition){
		"nothing": func(*Definition) {},
		"stages added": func(d *Definition) {
			for _, before := range []string{"convene", "until_vote", "count", "few_residents", "resolution", "account", "done"} {
				d.insert(before, ask("before_"+before))
			}
		},
		"longer": func(d *Definition) {
			d.Line("resolution").Show.For.N, d.Line("account").Show.For.Unit, d.Field("vote_day").Ahead.N = 30, calendar.Workday, 15
		},
		"other posts and words": func(d *Definition) {
			d.Stage("count").Who.Role, d.Stage("convene").Within[0].N = procedure.PartySecretary, 2
			d.Field("ayes").Help, d.Line("resolution").Show.Text = "举手计票", d.Line("resolution").Show.Text+"电话 12345"
		},
		"tests in another order": moveLine("few_delegates", "few_residents"),
		"a meeting that did not take place": func(d *Definition) {
			shortcut("count", "convene")(d)
			d.Stage("count").Answers[1].SkipsForm = true
		},
		"given up": func(d *Definition) {
			d.Order = append(d.Order, Line{Name: "other", End: &End{State: procedure.Rejected, Text: "不办了"}})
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
	for name, change := range map[string]func(*Definition){
		"a count corrected":        func(d *Definition) { d.Stage("record").Back = []string{"count", "convene"} },
		"an application corrected": func(d *Definition) { d.Stage("inquorate").Corrects = true },
		"review before the vote":   moveLine("review", "convene"),
		"back to the beginning":    shortcut("inquorate", "allot"),
		"accounts shown again":     shortcut("audit", "claim"),
		"stages removed":           func(d *Definition) { d.remove("call", "record", "to_society", "witness_signs") },
		"a meeting of its own": func(d *Definition) {
			addMeeting("楼长会")(d)
			quorum := &d.Line("few_councillors").When
			(*quorum)[0].Is, (*quorum)[1].Share.Den = append((*quorum)[0].Is, "楼长会"), 3
		},
		"only the law's meetings": func(d *Definition) {
			d.Field("body").Choices = d.Field("body").Choices[:2]
			d.remove("few_councillors")
		},
	} {
		d := fresh(t, "fund")
		change(d)
		require.Empty(t, CheckLaw(d), name)
	}
}

func TestEachTemplateIsHeldToItsOwnLawOnly(t *testing.T) {
	t.Parallel()
	for _, name := range Templates() {
		d := Template(name)
		require.Empty(t, CheckLaw(d), name)
		d.Template = ""
		for _, l := range applicableRules(d) {
			require.Equal(t, name, l.template.Template)
		}
	}
	d := fresh(t, "fund")
	d.Template, d.Line("account").Show.For.N = "simple", 1
	require.Contains(t, CheckLaw(d)[0].Message, "和模板「惠民资金」相同")
}
