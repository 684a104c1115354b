package purchases

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/grant"
	"gongzhi/internal/purchases/grant/project"
	"gongzhi/internal/purchases/purchase"
	"gongzhi/rules"
	wt "gongzhi/workflows/workflowtest"
)

// neighbours is a call for projects in two communities: 200,000 yuan, 70,000 for one project, three projects expected.
func neighbours() grant.Form {
	return grant.Form{
		Version:  grant.Versions.Latest(),
		Title:    "社区公益创投",
		Needs:    []grant.Need{{Community: "0101", Field: "为老"}, {Community: "0102", Field: "助残"}},
		Budget:   200_000_00,
		Ceiling:  70_000_00,
		Expected: 3,
		From:     wt.Date("2026-10-12"),
		Until:    wt.Date("2027-09-30"),
	}
}

// calling tells the story of one call: what the street fills in stays in its form.
type calling struct{ form grant.Form }

func (b *calling) facts() json.RawMessage {
	return wt.Marshalled(b.form.Facts("梧桐里街道", []string{"槐荫社区", "石榴巷社区"}))
}

// amends is a scene in which the street answers with the form as it has completed it.
func amends(moment, stage string, a procedure.Answer, title string, facts json.RawMessage) wt.Scene {
	return wt.Does(moment, stage, procedure.Command{
		Action:  procedure.ActAnswer,
		Actor:   wt.Street("XW-01"),
		Answer:  a,
		Amended: &procedure.Amended{Title: title, Facts: facts},
	})
}

func (b *calling) fills(moment, stage string, a procedure.Answer, change func(*grant.Form)) wt.Scene {
	change(&b.form)
	return amends(moment, stage, a, b.form.Title, b.facts())
}

func grantFiling(kind procedure.Kind, facts json.RawMessage) procedure.Filing {
	pack, err := rules.Load(grant.PackID)
	if err != nil {
		panic(err)
	}
	return procedure.Filing{
		Case:      wt.SampleFiling().Case,
		Kind:      kind,
		Version:   1,
		District:  "XW",
		Initiator: wt.Street("XW-01"),
		Pack:      pack.ID,
		Figures:   pack.Values(),
		Facts:     facts,
		Command:   "start",
	}
}

func unaltered(*grant.Form) {}

// propose registers proposals of 60, 50, 70, 50 and 40 thousand yuan, of which so many pass.
func propose(passed int) func(*grant.Form) {
	return func(f *grant.Form) {
		f.Proposals = nil
		for i, fen := range []int64{60_000_00, 50_000_00, 70_000_00, 50_000_00, 40_000_00} {
			f.Proposals = append(f.Proposals, grant.Proposal{
				Name:   string(rune('A' + i)),
				Price:  fen,
				Passed: i < passed,
			})
		}
	}
}

// choose grants what is asked for to the first of the ranking.
func choose(n int) func(*grant.Form) {
	return func(f *grant.Form) {
		f.Grants = nil
		for i, p := range f.Proposals {
			g := (grant.Grant{Name: p.Name})
			if p.Passed {
				if i < n {
					g.Fen = p.Price
				}
				f.Grants = append(f.Grants, g)
			}
		}
	}
}

// called are the scenes from the scheme to the end of the call.
func (b *calling) called() []wt.Scene {
	return []wt.Scene{
		wt.Says("2026-08-04 10:00", "approval", procedure.Agree, streetHead),
		b.fills("2026-08-05 10:00", "notice", procedure.Publish, func(f *grant.Form) {
			f.Last = wt.Date("2026-08-20")
		}),
		wt.Passes("2026-08-21 01:00"),
	}
}

// judged are the scenes from the score sheets to the end of the display, on one day and the fifth working day after it.
func (b *calling) judged(day, shown string, change func(*grant.Form)) []wt.Scene {
	return []wt.Scene{
		b.fills(day+" 10:00", "review", procedure.Submit, unaltered),
		b.fills(day+" 11:00", "selection", procedure.Submit, change),
		wt.Says(day+" 12:00", "decision", procedure.Agree, streetHead),
		wt.Passes(shown + " 01:00"),
	}
}

// endsAs is a scene in which a project has ended.
func endsAs(moment, number string, state procedure.CaseState, asks procedure.Answer, result string) wt.Scene {
	s := wt.Passes(moment)
	s.Signal = procedure.FamilySignal
	s.News = procedure.FamilyNews{Case: number, Outcome: procedure.Outcome{State: state, Result: result, Asks: asks}}
	return s
}

func grantScripts() []wt.Script {
	const start = "2026-08-03 09:00"
	office := wt.Street("XW-01")
	story := func(name string, state procedure.CaseState, scenes func(b *calling) [][]wt.Scene) wt.Script {
		b := &calling{neighbours()}
		s := wt.Script{
			Name:   name,
			Start:  start,
			Filing: grantFiling(grant.Kind, b.facts()),
			State:  state,
			Street: "XW-01",
		}
		s.Scenes = slices.Concat(scenes(b)...)
		return s
	}

	return append(projectScripts(),
		// The scheme is mended, the call corrected shortly before its end, a proposal completed. An objection changes
		// the list. One organisation declines: the fourth follows, and 20,000 yuan stay.
		story(string(grant.Kind), procedure.Completed, func(b *calling) [][]wt.Scene {
			return [][]wt.Scene{
				{
					wt.Says("2026-08-04 10:00", "approval", procedure.Supplement, streetHead),
					b.fills("2026-08-04 14:00", "revision", procedure.Submit, unaltered),
					wt.Says("2026-08-05 10:00", "approval", procedure.Agree, streetHead),
					b.fills("2026-08-05 11:00", "notice", procedure.Publish, func(f *grant.Form) {
						f.Last = wt.Date("2026-08-20")
					}),
					b.fills("2026-08-19 10:00", "change", procedure.Publish, func(f *grant.Form) {
						f.Last = wt.Date("2026-08-24")
					}),
					wt.Passes("2026-08-21 01:00"),
					wt.Passes("2026-08-25 01:00"),
					b.fills("2026-08-25 10:00", "screening", procedure.Supplement, propose(4)),
					wt.Says("2026-08-27 10:00", "completion", procedure.Submit, office),
					b.fills("2026-08-27 11:00", "screening", procedure.Submit, propose(5)),
					b.fills("2026-09-01 10:00", "review", procedure.Submit, unaltered),
					b.fills("2026-09-01 11:00", "selection", procedure.Submit, choose(2)),
					wt.Does("2026-09-02 10:00", "decision", wt.Returning(streetHead, "selection", procedure.Rerun)),
					b.fills("2026-09-02 11:00", "selection", procedure.Submit, choose(3)),
					wt.Says("2026-09-02 12:00", "decision", procedure.Agree, streetHead),
					wt.Passes("2026-09-10 01:00"),
					b.fills("2026-09-10 10:00", "objections", purchase.Hold, unaltered),
				},
				b.judged("2026-09-11", "2026-09-19", choose(3)),
				{
					b.fills("2026-09-21 10:00", "objections", procedure.Agree, unaltered),
					endsAs("2026-10-12 10:00", "XW-2", procedure.Rejected, purchase.Next, "社会组织放弃资助"),
					wt.Says("2026-10-13 10:00", "succession", procedure.Agree, streetHead),
					endsAs("2027-10-20 10:00", "XW-1", procedure.Completed, procedure.NoAnswer, "项目完成，支出 60,000.00 元"),
					endsAs("2027-10-21 10:00", "XW-3", procedure.Revoked, procedure.NoAnswer, "未通过中期评估，项目终止"),
					endsAs("2027-10-22 10:00", "XW-4", procedure.Completed, procedure.NoAnswer, "项目完成，支出 48,000.00 元"),
					wt.Says("2027-10-25 10:00", "summary", procedure.Publish, office),
				},
			}
		}),
		// Nobody's proposal is good: the call is extended. Then there is one, the head is content with it, and it gets
		// nothing after all.
		story("grant-few", procedure.Rejected, func(b *calling) [][]wt.Scene {
			return [][]wt.Scene{
				b.called(),
				{
					b.fills("2026-08-21 10:00", "screening", procedure.Supplement, propose(0)),
					wt.Says("2026-08-31 10:00", "completion", procedure.Missing, office),
					b.fills("2026-08-31 11:00", "screening", procedure.Submit, propose(0)),
					wt.Says("2026-09-01 10:00", "none", procedure.Submit, streetHead),
					b.fills("2026-09-01 11:00", "notice", procedure.Publish, func(f *grant.Form) {
						f.Last = wt.Date("2026-09-16")
					}),
					wt.Passes("2026-09-17 01:00"),
					b.fills("2026-09-17 10:00", "screening", procedure.Submit, propose(1)),
					wt.Says("2026-09-18 10:00", "few", procedure.Keep, streetHead),
					b.fills("2026-09-21 10:00", "review", procedure.Submit, unaltered),
					b.fills("2026-09-21 11:00", "selection", procedure.Submit, choose(1)),
					wt.Says("2026-09-22 10:00", "decision", procedure.Object, streetHead),
				},
			}
		}),
		story("grant-none", procedure.Rejected, func(b *calling) [][]wt.Scene {
			return [][]wt.Scene{
				b.called(),
				{
					b.fills("2026-08-21 10:00", "screening", procedure.Submit, propose(0)),
					wt.Says("2026-08-24 10:00", "none", procedure.Abandon, streetHead),
				},
			}
		}),
		// The first project could not be opened at once. The second organisation declines, and the head wants
		// nobody in its place.
		func() wt.Script {
			s := story("grant-declined", procedure.Completed, func(b *calling) [][]wt.Scene {
				return [][]wt.Scene{
					b.called(),
					{b.fills("2026-08-21 10:00", "screening", procedure.Submit, propose(4))},
					b.judged("2026-08-24", "2026-09-01", choose(3)),
					{
						b.fills("2026-09-01 10:00", "objections", procedure.Agree, unaltered),
						wt.Says("2026-09-02 10:00", "opening", procedure.Submit, office),
						endsAs("2026-09-10 10:00", "XW-2", procedure.Rejected, purchase.Next, "社会组织放弃资助"),
						wt.Says("2026-09-11 10:00", "succession", procedure.Object, streetHead),
						endsAs("2027-10-20 10:00", "XW-1", procedure.Completed, procedure.NoAnswer, "项目完成"),
						endsAs("2027-10-20 11:00", "XW-3", procedure.Completed, procedure.NoAnswer, "项目完成"),
						wt.Says("2027-10-25 10:00", "summary", procedure.Publish, office),
					},
				}
			})
			s.ChildRefusal = "发起人目前不在街道社区办的岗位上，不能发起。"
			return s
		}(),
		story("grant-dropped", procedure.Rejected, func(*calling) [][]wt.Scene {
			return [][]wt.Scene{{
				wt.Says("2026-08-04 10:00", "approval", procedure.Supplement, streetHead),
				wt.Says("2026-08-05 10:00", "revision", procedure.Abandon, office),
			}}
		}),
	)
}

// helping tells the story of one project of 50,000 yuan.
type helping struct{ form project.Form }

func newHelping() *helping {
	return &helping{project.Form{
		Version:     grant.Versions.Latest(),
		Call:        "XW-CT-2026-001",
		Place:       2,
		Fen:         50_000_00,
		Communities: []string{"0101", "0102"},
	}}
}

func (b *helping) facts() json.RawMessage {
	return wt.Marshalled(b.form.Facts("楼道互助（示例-暖阳社工）", "梧桐里街道"))
}

func (b *helping) fills(moment, stage string, a procedure.Answer, change func(*project.Form)) wt.Scene {
	change(&b.form)
	return amends(moment, stage, a, "楼道互助（示例-暖阳社工）", b.facts())
}

func (b *helping) agreed() []wt.Scene {
	return []wt.Scene{
		b.fills("2026-09-25 10:00", "agreement", procedure.Submit, func(f *project.Form) {
			f.From = wt.Date("2026-10-12")
			f.Mid = wt.Date("2027-04-12")
			f.Until = wt.Date("2027-09-30")
			f.First = 25_000_00
			f.Second = 15_000_00
			f.Rest = 10_000_00
		}),
		wt.Says("2026-09-28 10:00", "first", procedure.Paid, wt.Street("XW-01")),
		wt.Passes("2027-04-12 01:00"),
	}
}

// accepts registers an acceptance in which an item is good, or not.
func accepts(good bool) func(*project.Form) {
	return func(f *project.Form) {
		f.Checked = []purchase.Checked{{Item: "互助活动 24 场", Passed: true}, {Item: "培训志愿者 20 名", Passed: good}}
	}
}

func spends(fen int64) func(*project.Form) { return func(f *project.Form) { f.Spent = &fen } }

func projectScripts() []wt.Script {
	office := wt.Street("XW-01")
	story := func(name string, state procedure.CaseState, scenes func(b *helping) [][]wt.Scene) wt.Script {
		b := newHelping()
		s := wt.Script{
			Name:   name,
			Start:  "2026-09-21 11:00",
			Filing: grantFiling(grant.Project, b.facts()),
			State:  state,
			Street: "XW-01",
		}
		s.Filing.Parent = &procedure.Parent{Case: "XW-CT-2026-001", Key: "2"}
		s.Scenes = slices.Concat(scenes(b)...)
		return s
	}
	return []wt.Script{
		// The check at half time fails at first, and so does one item of the acceptance. Less was spent than was paid.
		story(string(grant.Project), procedure.Completed, func(b *helping) [][]wt.Scene {
			return [][]wt.Scene{
				b.agreed(),
				{
					wt.Says("2027-04-13 10:00", "midterm", procedure.Supplement, office),
					wt.Says("2027-04-27 10:00", "mending", procedure.Submit, office),
					wt.Says("2027-04-28 10:00", "midterm", procedure.Agree, office),
					wt.Says("2027-04-29 10:00", "second", procedure.Paid, office),
					wt.Passes("2027-10-01 01:00"),
					wt.Says("2027-10-08 10:00", "opinion", procedure.Satisfied, wt.Director("0101")),
					wt.Says("2027-10-08 11:00", "opinion", procedure.Dissatisfied, wt.Director("0102")),
					b.fills("2027-10-12 10:00", "acceptance", procedure.Submit, accepts(false)),
					wt.Says("2027-10-20 10:00", "rework", procedure.Submit, office),
					b.fills("2027-10-21 10:00", "acceptance", procedure.Submit, accepts(true)),
					b.fills("2027-10-25 10:00", "settlement", procedure.Submit, spends(38_800_00)),
					wt.Says("2027-10-27 10:00", "refund", procedure.Received, office),
					wt.Says("2027-10-28 10:00", "closing", procedure.Publish, office),
				},
			}
		}),
		// An item stays bad: it is taken off, and the rest is paid. The communities have said nothing.
		story("grant-project-cut", procedure.Completed, func(b *helping) [][]wt.Scene {
			return [][]wt.Scene{
				b.agreed(),
				{
					wt.Says("2027-04-13 10:00", "midterm", procedure.Agree, office),
					wt.Says("2027-04-14 10:00", "second", procedure.Paid, office),
					wt.Passes("2027-10-01 01:00"),
					wt.Passes("2027-10-14 01:00"),
					b.fills("2027-10-18 10:00", "acceptance", procedure.Submit, accepts(false)),
					wt.Says("2027-10-20 10:00", "rework", procedure.Keep, office),
					b.fills("2027-10-25 10:00", "settlement", procedure.Submit, spends(46_000_00)),
					wt.Says("2027-10-27 10:00", "rest", procedure.Paid, office),
					wt.Says("2027-10-28 10:00", "closing", procedure.Publish, office),
				},
			}
		}),
		// A refusal was entered by mistake. Its correction leaves nothing to mend.
		story("grant-project-corrected", procedure.Completed, func(b *helping) [][]wt.Scene {
			return [][]wt.Scene{
				b.agreed(),
				{
					wt.Says("2027-04-13 10:00", "midterm", procedure.Agree, office),
					wt.Says("2027-04-14 10:00", "second", procedure.Paid, office),
					opensCorrection("2027-04-15 10:00"),
					wt.Says("2027-04-15 11:00", "correction", procedure.Abandon, office),
					wt.Passes("2027-10-01 01:00"),
					wt.Passes("2027-10-14 01:00"),
					b.fills("2027-10-18 10:00", "acceptance", procedure.Submit, accepts(false)),
					opensCorrection("2027-10-19 10:00"),
					b.fills("2027-10-19 11:00", "correction", procedure.Publish, accepts(true)),
					b.fills("2027-10-25 10:00", "settlement", procedure.Submit, spends(46_000_00)),
					wt.Says("2027-10-27 10:00", "rest", procedure.Paid, office),
					wt.Says("2027-10-28 10:00", "closing", procedure.Publish, office),
				},
			}
		}),
		// The expenses were mistyped, and so was their correction. The right sum is entered after its
		// day for the payment.
		story("grant-project-resettled", procedure.Revoked, func(b *helping) [][]wt.Scene {
			agreed := b.agreed()
			scenes := slices.Concat(agreed, []wt.Scene{
				wt.Says("2027-04-13 10:00", "midterm", procedure.Revoke, office),
				b.fills("2027-04-20 10:00", "settlement", procedure.Submit, spends(2_000_00)),
				opensCorrection("2027-04-21 10:00"),
				b.fills("2027-04-21 11:00", "correction", procedure.Publish, spends(b.form.First)),
				opensCorrection("2027-04-22 10:00"),
			})
			late := wt.SetFacts(b.facts(), map[string]any{"spent": b.form.First + 5_000_00, "pay_by": "2027-04-21"})
			return [][]wt.Scene{
				scenes,
				{
					amends("2027-04-22 11:00", "correction", procedure.Publish, "楼道互助（示例-暖阳社工）", late),
					wt.Says("2027-04-23 10:00", "rest", procedure.Paid, office),
					wt.Says("2027-04-26 10:00", "closing", procedure.Publish, office),
				},
			}
		}),
		story("grant-project-ended", procedure.Revoked, func(b *helping) [][]wt.Scene {
			return [][]wt.Scene{
				b.agreed(),
				{
					wt.Says("2027-04-13 10:00", "midterm", procedure.Revoke, office),
					b.fills("2027-04-20 10:00", "settlement", procedure.Submit, spends(0)),
					wt.Says("2027-04-21 10:00", "refund", procedure.Received, office),
					wt.Says("2027-04-22 10:00", "closing", procedure.Publish, office),
				},
			}
		}),
		// The organisation gives up after half time. The second instalment was reduced, so less comes back than the
		// agreement suggests.
		story("grant-project-quit", procedure.Revoked, func(b *helping) [][]wt.Scene {
			agreed := b.agreed()
			settled := wt.SetFacts(b.facts(), map[string]any{"spent": 30_000_00, "paid": 35_000_00})
			return [][]wt.Scene{
				agreed,
				{
					wt.Says("2027-04-13 10:00", "midterm", procedure.Agree, office),
					wt.Says("2027-04-14 10:00", "second", procedure.Paid, office),
					opensTermination("2027-06-01 10:00"),
					wt.Says("2027-06-01 11:00", "termination", procedure.Submit, office),
					amends("2027-06-03 10:00", "settlement", procedure.Submit, "楼道互助（示例-暖阳社工）", settled),
					wt.Says("2027-06-04 10:00", "refund", procedure.Received, office),
					wt.Says("2027-06-07 10:00", "closing", procedure.Publish, office),
				},
			}
		}),
		story("grant-project-declined", procedure.Rejected, func(*helping) [][]wt.Scene {
			return [][]wt.Scene{{wt.Says("2026-09-25 10:00", "agreement", purchase.Declined, office)}}
		}),
	}
}

// Who declines tells the call that the next may follow; who fails does not.
func TestGrantProject_TellsTheCall(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]procedure.Answer{
		"grant-project-declined": purchase.Next,
		"grant-project-ended":    procedure.NoAnswer,
	} {
		c := family.Perform(t, family.Script(name))
		require.Equal(t, want, c.Linked.Told["case:XW-CT-2026-001"].Outcome.Asks, name)
	}
}

// The money goes to places of the ranking, and never beyond the budget: who follows takes what was given back.
func TestGrant_OpensItsProjects(t *testing.T) {
	t.Parallel()
	c := family.Perform(t, family.Script("grant"))
	var opened []string
	sum := int64(0)
	for _, o := range c.Linked.Opened {
		require.Equal(t, wt.Street("XW-01"), o.By, "in the name of whoever has published the list")
		var form project.Form
		require.NoError(t, json.Unmarshal(o.Form, &form))
		require.Equal(t, wt.SampleFiling().Case, form.Call)
		opened = append(opened, o.Key)
		sum += form.Fen
		if o.Key == "2" {
			sum -= form.Fen // it declines
		}
	}

	require.ElementsMatch(t, []string{"1", "2", "3", "4"}, opened)
	require.Equal(t, int64(180_000_00), sum)
}
